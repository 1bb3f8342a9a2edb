// What a Pod on the Map shows of its containers: their use of CPU and memory, and their probes.

export const vitals = {
  resources: { cpu: 'CPU', memory: 'memory' },
  request: 'request',
  limit: 'limit',
  noRequest: 'no request',
  noLimit: 'no limit',
  throttled: 'throttled',
  killed: (exitCode: number) => `killed: ${exitCode}`,
  answersIn: (seconds: string) => `${seconds} s a page`,
  restarts: (count: number) => `↻ ${count} ${count === 1 ? 'restart' : 'restarts'}`,
  nodeMemory: (used: string, capacity: string) => `memory ${used} of ${capacity}`,
}
