// A `Context` for unit tests that call a handler without a simulator.
import { LazyCode } from '../lazy-code.ts'
import { micros } from '../micros.ts'
import type { Context } from '../process.ts'
import { hostName, processId } from '../process.ts'

function failUnexpectedCall(): never {
  throw new Error('the test did not provide this method of the context')
}

/** Methods that are missing from `overrides` throw when they are called. */
export function createFakeContext(overrides: Partial<Context>): Context {
  return {
    now: micros(0),
    clock: micros(0),
    cause: 0,
    self: processId('test'),
    host: hostName('test'),
    lazyCode: new LazyCode(),
    send: failUnexpectedCall,
    dial: failUnexpectedCall,
    answersArp: failUnexpectedCall,
    timer: failUnexpectedCall,
    localDisk: failUnexpectedCall,
    remoteDisk: failUnexpectedCall,
    hasProcess: failUnexpectedCall,
    random: failUnexpectedCall,
    impairment: failUnexpectedCall,
    trace: failUnexpectedCall,
    isObserved: failUnexpectedCall,
    skipTraceEvents: failUnexpectedCall,
    exit: failUnexpectedCall,
    recover: failUnexpectedCall,
    activate: failUnexpectedCall,
    listHostProcesses: failUnexpectedCall,
    manage: failUnexpectedCall,
    reboot: failUnexpectedCall,
    ...overrides,
  }
}
