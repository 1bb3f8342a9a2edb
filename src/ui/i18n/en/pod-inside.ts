// The drawing of a Pod's inside on the stage.

export const podInside = {
  noAddress: 'no address yet',
  volume: 'volume',
  notThere: 'not there',
  holds: ' holds the address',
}
