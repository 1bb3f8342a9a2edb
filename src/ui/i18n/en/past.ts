// The bar over the column while the past is shown.

export const past = {
  name: 'The past',
  title: (time: string) => `The past: ${time}`,
  kept: 'What you did later is still there. Act here, and a second history begins. The first one is kept.',
  replay: (time: string) => `Slow replay: ${time}`,
  goesOn: 'The cluster goes on meanwhile. What you do here happens there, now.',
  second: 'A second history',
  looked: 'Your command ran in the past, and time goes on from there. The first history is kept.',
  back: 'Back to now',
}
