// Element IDs and archive paths in the single-file build. The build writes these parts, and `unpack.ts` reads
// them.

/** The id of the element that holds all files, as a ZIP archive in base64. */
export const ARCHIVE_ID = 'archive'
/** The id of the message for a file that can't be unpacked. */
export const UNREADABLE_ID = 'unreadable'
/** The id of the progress indicator, which the page's first render replaces. */
export const OPENING_ID = 'opening'
/** The global function through which generated modules read their data from the archive. */
export const READ_PACKED_TEXT = 'vitrineReadPackedText'

export const PAGE_SCRIPT = 'page.js'
export const PAGE_STYLES = 'page.css'
/** The HTML before and after the archive, which lets the file produce a copy of itself. */
export const HTML_START = 'start.html'
export const HTML_END = 'end.html'
