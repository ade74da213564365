// Ink and memfs only extend these classes and use them in `instanceof` checks.
export {
  EventEmitter as PassThrough,
  EventEmitter as Readable,
  EventEmitter as Stream,
  EventEmitter as Writable,
} from 'node:events';
