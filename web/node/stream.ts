// memfs only extends these classes and uses them in `instanceof` checks.
export {
  EventEmitter as Readable,
  EventEmitter as Writable,
} from 'node:events';
