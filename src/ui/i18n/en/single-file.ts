// The single file, and links that are passed on with it.

export const singleFile = {
  download: 'Download for offline use',
  about: 'One file of 7 MB, with all lessons and exercises. A double click opens it.',
  preparing: 'Preparing the file. The first time, this can take a minute.',
  notThere: 'The server didn’t send the file. Check the connection, and try again.',
  isLocal: 'This link opens only on this computer.',
  sendTheFile:
    'Send Vitrine’s file with it. The file opens by a double click, and the link can be pasted into its search.',
  lessonTitle: 'This lesson as a file',
  saveLesson: 'Save the lesson as a file (HTML)',
  aboutLesson:
    'The HTML file has all of Vitrine in it. A double click opens it at step 1, without a network.',
  openTitle: 'Open a link or a file',
  linkField: 'A link from any Vitrine',
  openLink: 'Open the link',
  linkKind: 'Link',
  linkNote: 'It was made in another Vitrine, and opens in this one.',
  noLink: 'This is no link of Vitrine. Paste all of it, with the part after its #.',
  noText: 'The course as text isn’t in this file.',
}
