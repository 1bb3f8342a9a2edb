// Lets the page, its workers and the service worker share a slow link.

/** The name of a Web Lock. Urgent downloads hold it in shared mode, and background downloads wait for it. */
export const DOWNLOAD_LOCK = 'vitrine.downloads'
