import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with log files, and with the order of sending and saving. */
export const mutants: Mutant[] = [
  {
    name: 'saves-before-it-sends',
    find: `      if (lines.length > 0 && !store.send(path, lines)) return false;
      // A crash here delivers these lines again. The other way round, it would lose them.
      checkpoints.save(path, { file: place.file, position: place.position + length, waiting });`,
    replace: `      checkpoints.save(path, { file: place.file, position: place.position + length, waiting });
      if (lines.length > 0 && !store.send(path, lines)) return false;`,
    fails: ['Delivery > a crash after the delivery doubles lines and loses none'],
  },
  {
    name: 'ignores-that-the-store-refuses',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'if (lines.length > 0) store.send(path, lines);',
    fails: ['Delivery > what the store refuses comes again'],
  },
  {
    name: 'asks-a-store-that-refuses-for-each-log',
    find: 'for (const log of logs) if (!this.#collectLog(log)) return;',
    replace: 'for (const log of logs) this.#collectLog(log);',
    fails: ['Delivery > while the store refuses, nothing else is read'],
  },
  {
    name: 'sends-batches-without-lines',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'if (!store.send(path, lines)) return false;',
    fails: ['Delivery > a long line can begin in one file and end in the next'],
  },
  {
    name: 'sends-each-line-alone',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'for (const line of lines) if (!store.send(path, [line])) return false;',
    fails: ['Delivery > the lines of a text are sent together'],
  },
  {
    name: 'saves-only-when-there-are-lines',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'if (lines.length === 0 || !store.send(path, lines)) return lines.length === 0;',
    fails: ['Delivery > a long line can begin in one file and end in the next'],
  },
  {
    name: 'delivers-half-a-line',
    find: "const length = text.lastIndexOf('\\n') + 1;",
    replace: 'const length = text.length;',
    fails: ['Delivery > half a line waits for its rest'],
  },
  {
    name: 'half-a-line-stops-everything',
    find: 'if (!place || length === 0) return true;',
    replace: 'if (!place || length === 0) return !place;',
    fails: ['Delivery > half a line does not stop the other logs'],
  },
  {
    name: 'skips-half-a-line',
    find: 'position: place.position + length, waiting',
    replace: 'position: place.position + text.length, waiting',
    fails: ['Delivery > half a line waits for its rest'],
  },
  {
    name: 'takes-a-carriage-return-for-the-end',
    find: ".split('\\n')",
    replace: '.split(/\\r?\\n/)',
    fails: ['Delivery > each text arrives as it is in the file'],
  },
  {
    name: 'drops-empty-lines',
    find: '.map(parseLine);',
    replace: '.map(parseLine)\n        .filter((piece) => piece.text);',
    fails: ['Delivery > each text arrives as it is in the file'],
  },
  {
    name: 'forgets-the-pieces-of-the-last-read',
    find: 'before?.waiting ?? {}',
    replace: '{}',
    fails: ['Delivery > a long line can begin in one file and end in the next'],
  },
  {
    name: 'never-counts-a-gap',
    find: '      if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;\n',
    replace: '',
    fails: ['Delivery > a file that is gone is counted once'],
  },
  {
    name: 'a-new-log-is-a-gap',
    find: 'if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;',
    replace: 'if (!files.some(({ id }) => id === before?.file)) this.gaps += 1;',
    fails: ['Delivery > a file that is gone is counted once'],
  },
  {
    name: 'each-new-file-is-a-gap',
    find: 'if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;',
    replace: 'if (before && before.file !== place.file) this.gaps += 1;',
    fails: ['Delivery > a new log is no gap'],
  },
  {
    name: 'counts-a-gap-only-at-the-first-file',
    find: 'if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;',
    replace:
      'if (before && before.file !== place.file && place.file === files[0]?.id) this.gaps += 1;',
    fails: ['Delivery > a file that is gone is counted, also if the next one is empty'],
  },
  {
    name: 'leaves-the-rest-of-the-old-file',
    find: 'files.slice(Math.max(known, 0))',
    replace: 'files.slice(-1)',
    fails: ['Rotation > the rest of the old file comes before the new one'],
  },
  {
    name: 'reads-the-oldest-file-again',
    find: 'files.slice(Math.max(known, 0))',
    replace: 'files',
    fails: ['Rotation > one file comes after the other'],
  },
  {
    name: 'waits-for-a-file-that-is-gone',
    find: 'files.slice(Math.max(known, 0))',
    replace: 'files.slice(checkpoint && known < 0 ? files.length : Math.max(known, 0))',
    fails: ['Rotation > if the file of the checkpoint is gone, begin with the oldest file'],
  },
  {
    name: 'keeps-the-position-in-a-new-file',
    find: 'id === checkpoint?.file ? checkpoint.position : 0',
    replace: 'checkpoint?.position ?? 0',
    fails: ['Rotation > one file comes after the other'],
  },
  {
    name: 'waits-until-an-emptied-file-is-as-long-as-before',
    find: 'const position = size < read ? 0 : read;',
    replace: 'const position = read;',
    fails: ['Rotation > a file that is shorter than before is read from its beginning'],
  },
  {
    name: 'stays-at-a-file-that-was-emptied',
    find: '    if (position < size) return { file: id, position };\n',
    replace:
      '    if (position < size) return { file: id, position };\n    if (size < read) return undefined;\n',
    fails: ['Rotation > a file that is shorter than before is read from its beginning'],
  },
  {
    name: 'stops-at-an-empty-file',
    find: '    if (position < size) return { file: id, position };\n',
    replace:
      '    if (position < size) return { file: id, position };\n    if (size === 0) return undefined;\n',
    fails: ['Rotation > an empty file is passed over'],
  },
  {
    name: 'joins-both-streams',
    find: 'const start = next[piece.stream];',
    replace: 'const start = next.stdout ?? next.stderr;',
    fails: ['Long lines > the other stream can write between two pieces'],
  },
  {
    name: 'a-line-has-the-time-of-its-last-piece',
    find: '{ ...start, text: start.text + piece.text }',
    replace: '{ ...piece, text: start.text + piece.text }',
    fails: ['Long lines > the pieces of a line are joined (rule 4)'],
  },
  {
    name: 'changes-what-waits',
    find: 'const next: { [stream in StreamName]?: LogLine } = { ...waiting };',
    replace: 'const next = waiting as { [stream in StreamName]?: LogLine };',
    fails: ['Long lines > the arguments stay as they are (rule 5)'],
  },
  {
    name: 'drops-a-line-without-its-end',
    find: 'return { lines, waiting: next };',
    replace: 'return { lines, waiting: {} };',
    fails: ['Long lines > a line without its end waits'],
  },
  {
    name: 'lines-grow-without-end',
    find: 'full || line.text.length >= longestLine',
    replace: 'full',
    fails: ['Long lines > a line that is too long does not wait'],
  },
  {
    name: 'cuts-a-line-one-character-later',
    find: 'line.text.length >= longestLine',
    replace: 'line.text.length > longestLine',
    fails: ['Long lines > a line that is too long does not wait'],
  },
  {
    name: 'forgets-an-empty-first-piece',
    find: 'const line = start ?',
    replace: 'const line = start?.text ?',
    fails: ['Long lines > the first piece can be empty'],
  },
  {
    name: 'a-text-ends-at-its-first-space',
    find: '(.*)$/s',
    replace: '(\\S*)/s',
    fails: ['Log format > the text keeps all its spaces'],
  },
  {
    name: 'a-carriage-return-breaks-a-line',
    find: '(.*)$/s',
    replace: '(.*)$/',
    fails: ['Log format > the text can have any characters'],
  },
  {
    name: 'knows-no-more-than-one-tag',
    find: '(?::\\S*)?',
    replace: '',
    fails: ['Log format > more words can follow the tag after colons'],
  },
  {
    name: 'looks-only-at-the-first-letter-of-the-tag',
    find: '(?::\\S*)?',
    replace: '\\S*',
    fails: ['Log format > a line of another form is kept as it is'],
  },
  {
    name: 'drops-the-text-of-an-unknown-line',
    find: 'full: true, text: line };',
    replace: "full: true, text: '' };",
    fails: ['Log format > a line of another form is kept as it is'],
  },
  {
    name: 'an-id-that-begins-alike-is-the-same-file',
    find: 'files.findIndex(({ id }) => id === checkpoint?.file)',
    replace: 'files.findIndex(({ id }) => checkpoint?.file.startsWith(id))',
    fails: ['Rotation > the ids of two files can begin alike'],
  },
  {
    name: 'sends-equal-lines-once',
    find: '!store.send(path, lines)',
    replace:
      '!store.send(path, [\n        ...new Map(lines.map((line) => [JSON.stringify(line), line])).values(),\n      ])',
    fails: ['Delivery > a container can print the same line again'],
  },
  {
    name: 'sorts-lines-by-their-time',
    find: '!store.send(path, lines)',
    replace:
      '!store.send(\n        path,\n        lines.toSorted((a, b) => (a.time < b.time ? -1 : 1)),\n      )',
    fails: ['Delivery > lines arrive in the order in which they end'],
  },
  {
    name: 'reads-ten-logs',
    find: 'for (const log of logs)',
    replace: 'for (const log of logs.slice(0, 10))',
    fails: ['Delivery > a node can have many logs'],
  },
  {
    name: 'counts-one-gap',
    find: 'this.gaps += 1;',
    replace: 'this.gaps = 1;',
    fails: ['Delivery > each file that is gone is counted'],
  },
  {
    name: 'cuts-the-time-to-milliseconds',
    find: 'return { time, stream',
    replace: "return { time: time.replace(/(\\.\\d{3})\\d+/, '$1'), stream",
    fails: ['Log format > the time stays as the runtime has written it'],
  },
  {
    name: 'does-not-send-only-empty-lines',
    find: 'lines.length > 0 &&',
    replace: 'lines.some((l) => l.text) &&',
    fails: ['Delivery > an empty line is a line to send'],
  },
  {
    name: 'drops-what-waits-when-its-file-is-gone',
    find: 'before?.waiting ?? {}',
    replace: 'before && files.some((f) => f.id === before.file) ? before.waiting : {}',
    fails: ['Delivery > a piece that waits is not lost when its file is emptied or gone'],
  },
  {
    name: 'drops-what-waits-when-its-file-is-emptied',
    find: 'before?.waiting ?? {}',
    replace:
      'before?.file === place.file && place.position < before.position ? {} : before?.waiting ?? {}',
    fails: ['Delivery > a piece that waits is not lost when its file is emptied or gone'],
  },
  {
    name: 'reads-a-log-ten-times-in-a-call',
    find: 'for (;;) {',
    replace: 'for (let i = 0; ; i++) { if (i === 10) return true;',
    fails: ['Delivery > a log is read to its end, in several reads'],
  },
  {
    name: 'sends-a-thousand-lines-of-a-text',
    find: 'store.send(path, lines)',
    replace: 'store.send(path, lines.slice(0, 1000))',
    fails: ['Delivery > a text can have very many lines'],
  },
  {
    name: 'saves-after-send-has-thrown',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'try { if (lines.length > 0 && !store.send(path, lines)) return false; } catch {}',
    fails: ['Delivery > if send throws, no checkpoint is saved'],
  },
  {
    name: 'gives-up-after-five-refusals',
    find: '!store.send(path, lines)',
    replace: '!store.send(path, lines) && (this.refusals = (this.refusals ?? 0) + 1) < 5',
    fails: ['Delivery > what the store refuses comes again'],
  },
  {
    name: 'a-log-without-files-ends-the-call',
    find: 'const { disk, store, checkpoints } = this.#parts;',
    replace: 'const { disk, store, checkpoints } = this.#parts; if (!files.length) return false;',
    fails: ['Delivery > a log without files does not stop the other logs'],
  },
];
