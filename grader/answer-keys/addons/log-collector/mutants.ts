import type { Mutant } from '../../../author/mutant.ts';

/**
 * Common mistakes in reading log files, and in the order of sending lines and saving checkpoints.
 */
export const mutants: Mutant[] = [
  {
    name: 'saves-before-it-sends',
    find: `      if (lines.length > 0 && !store.send(path, lines)) return false;
      // A crash here redelivers these lines. In the opposite order, it would lose them.
      checkpoints.save(path, { file: place.file, position: place.position + length, waiting });`,
    replace: `      checkpoints.save(path, { file: place.file, position: place.position + length, waiting });
      if (lines.length > 0 && !store.send(path, lines)) return false;`,
    fails: ['Delivery > duplicates lines but loses none after a crash that follows delivery'],
  },
  {
    name: 'ignores-that-the-store-refuses',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'if (lines.length > 0) store.send(path, lines);',
    fails: ['Delivery > resends lines that the store rejected'],
  },
  {
    name: 'asks-a-store-that-refuses-for-each-log',
    find: 'for (const log of logs) if (!this.#collectLog(log)) return;',
    replace: 'for (const log of logs) this.#collectLog(log);',
    fails: ['Delivery > reads nothing more once the store rejects lines'],
  },
  {
    name: 'sends-batches-without-lines',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'if (!store.send(path, lines)) return false;',
    fails: ['Delivery > joins a long line that spans two files'],
  },
  {
    name: 'sends-each-line-alone',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'for (const line of lines) if (!store.send(path, [line])) return false;',
    fails: ['Delivery > sends all the lines from one read together'],
  },
  {
    name: 'saves-only-when-there-are-lines',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'if (lines.length === 0 || !store.send(path, lines)) return lines.length === 0;',
    fails: ['Delivery > joins a long line that spans two files'],
  },
  {
    name: 'delivers-half-a-line',
    find: "const length = text.lastIndexOf('\\n') + 1;",
    replace: 'const length = text.length;',
    fails: ['Delivery > waits for the rest of an incomplete line'],
  },
  {
    name: 'half-a-line-stops-everything',
    find: 'if (!place || length === 0) return true;',
    replace: 'if (!place || length === 0) return !place;',
    fails: ['Delivery > continues with other logs after an incomplete line'],
  },
  {
    name: 'skips-half-a-line',
    find: 'position: place.position + length, waiting',
    replace: 'position: place.position + text.length, waiting',
    fails: ['Delivery > waits for the rest of an incomplete line'],
  },
  {
    name: 'takes-a-carriage-return-for-the-end',
    find: ".split('\\n')",
    replace: '.split(/\\r?\\n/)',
    fails: ['Delivery > delivers the text exactly as it appears in the file'],
  },
  {
    name: 'drops-empty-lines',
    find: '.map(parseLine);',
    replace: '.map(parseLine)\n        .filter((piece) => piece.text);',
    fails: ['Delivery > delivers the text exactly as it appears in the file'],
  },
  {
    name: 'forgets-the-pieces-of-the-last-read',
    find: 'before?.waiting ?? {}',
    replace: '{}',
    fails: ['Delivery > joins a long line that spans two files'],
  },
  {
    name: 'never-counts-a-gap',
    find: '      if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;\n',
    replace: '',
    fails: ['Delivery > counts a deleted file once'],
  },
  {
    name: 'a-new-log-is-a-gap',
    find: 'if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;',
    replace: 'if (!files.some(({ id }) => id === before?.file)) this.gaps += 1;',
    fails: ['Delivery > counts a deleted file once'],
  },
  {
    name: 'each-new-file-is-a-gap',
    find: 'if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;',
    replace: 'if (before && before.file !== place.file) this.gaps += 1;',
    fails: ["Delivery > doesn't count a new log as a gap"],
  },
  {
    name: 'counts-a-gap-only-at-the-first-file',
    find: 'if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;',
    replace:
      'if (before && before.file !== place.file && place.file === files[0]?.id) this.gaps += 1;',
    fails: ['Delivery > counts a deleted file even if the next one is empty'],
  },
  {
    name: 'leaves-the-rest-of-the-old-file',
    find: 'files.slice(Math.max(known, 0))',
    replace: 'files.slice(-1)',
    fails: ['Rotation > finishes the old file before starting the new one'],
  },
  {
    name: 'reads-the-oldest-file-again',
    find: 'files.slice(Math.max(known, 0))',
    replace: 'files',
    fails: ['Rotation > reads the files in order'],
  },
  {
    name: 'waits-for-a-file-that-is-gone',
    find: 'files.slice(Math.max(known, 0))',
    replace: 'files.slice(checkpoint && known < 0 ? files.length : Math.max(known, 0))',
    fails: ["Rotation > starts with the oldest file when the checkpoint's file is gone"],
  },
  {
    name: 'keeps-the-position-in-a-new-file',
    find: 'id === checkpoint?.file ? checkpoint.position : 0',
    replace: 'checkpoint?.position ?? 0',
    fails: ['Rotation > reads the files in order'],
  },
  {
    name: 'waits-until-an-emptied-file-is-as-long-as-before',
    find: 'const position = size < read ? 0 : read;',
    replace: 'const position = read;',
    fails: ['Rotation > reads a truncated file from the beginning'],
  },
  {
    name: 'stays-at-a-file-that-was-emptied',
    find: '    if (position < size) return { file: id, position };\n',
    replace:
      '    if (position < size) return { file: id, position };\n    if (size < read) return undefined;\n',
    fails: ['Rotation > reads a truncated file from the beginning'],
  },
  {
    name: 'stops-at-an-empty-file',
    find: '    if (position < size) return { file: id, position };\n',
    replace:
      '    if (position < size) return { file: id, position };\n    if (size === 0) return undefined;\n',
    fails: ['Rotation > skips an empty file'],
  },
  {
    name: 'joins-both-streams',
    find: 'const start = next[piece.stream];',
    replace: 'const start = next.stdout ?? next.stderr;',
    fails: ['Long lines > allows the other stream to write between two pieces'],
  },
  {
    name: 'a-line-has-the-time-of-its-last-piece',
    find: '{ ...start, text: start.text + piece.text }',
    replace: '{ ...piece, text: start.text + piece.text }',
    fails: ['Long lines > joins the pieces of a line (rule 4)'],
  },
  {
    name: 'changes-what-waits',
    find: 'const next: { [stream in StreamName]?: LogLine } = { ...waiting };',
    replace: 'const next = waiting as { [stream in StreamName]?: LogLine };',
    fails: ["Long lines > doesn't modify the arguments (rule 5)"],
  },
  {
    name: 'drops-a-line-without-its-end',
    find: 'return { lines, waiting: next };',
    replace: 'return { lines, waiting: {} };',
    fails: ['Long lines > puts an unfinished line in waiting'],
  },
  {
    name: 'lines-grow-without-end',
    find: 'full || line.text.length >= longestLine',
    replace: 'full',
    fails: ['Long lines > returns an overlong line without waiting for its end'],
  },
  {
    name: 'cuts-a-line-one-character-later',
    find: 'line.text.length >= longestLine',
    replace: 'line.text.length > longestLine',
    fails: ['Long lines > returns an overlong line without waiting for its end'],
  },
  {
    name: 'forgets-an-empty-first-piece',
    find: 'const line = start ?',
    replace: 'const line = start?.text ?',
    fails: ['Long lines > allows the first piece to be empty'],
  },
  {
    name: 'a-text-ends-at-its-first-space',
    find: '(.*)$/s',
    replace: '(\\S*)/s',
    fails: ['Log format > preserves all spaces in the text'],
  },
  {
    name: 'a-carriage-return-breaks-a-line',
    find: '(.*)$/s',
    replace: '(.*)$/',
    fails: ['Log format > accepts any characters in the text'],
  },
  {
    name: 'knows-no-more-than-one-tag',
    find: '(?::\\S*)?',
    replace: '',
    fails: ['Log format > ignores colon-separated words after the tag'],
  },
  {
    name: 'looks-only-at-the-first-letter-of-the-tag',
    find: '(?::\\S*)?',
    replace: '\\S*',
    fails: ['Log format > keeps a malformed line unchanged'],
  },
  {
    name: 'drops-the-text-of-an-unknown-line',
    find: 'full: true, text: line };',
    replace: "full: true, text: '' };",
    fails: ['Log format > keeps a malformed line unchanged'],
  },
  {
    name: 'an-id-that-begins-alike-is-the-same-file',
    find: 'files.findIndex(({ id }) => id === checkpoint?.file)',
    replace: 'files.findIndex(({ id }) => checkpoint?.file.startsWith(id))',
    fails: ['Rotation > distinguishes file IDs that share a prefix'],
  },
  {
    name: 'sends-equal-lines-once',
    find: '!store.send(path, lines)',
    replace:
      '!store.send(path, [\n        ...new Map(lines.map((line) => [JSON.stringify(line), line])).values(),\n      ])',
    fails: ['Delivery > delivers repeated lines'],
  },
  {
    name: 'sorts-lines-by-their-time',
    find: '!store.send(path, lines)',
    replace:
      '!store.send(\n        path,\n        lines.toSorted((a, b) => (a.time < b.time ? -1 : 1)),\n      )',
    fails: ['Delivery > delivers lines in the order in which they end'],
  },
  {
    name: 'reads-ten-logs',
    find: 'for (const log of logs)',
    replace: 'for (const log of logs.slice(0, 10))',
    fails: ['Delivery > handles many logs on one node'],
  },
  {
    name: 'counts-one-gap',
    find: 'this.gaps += 1;',
    replace: 'this.gaps = 1;',
    fails: ['Delivery > counts every deleted file'],
  },
  {
    name: 'cuts-the-time-to-milliseconds',
    find: 'return { time, stream',
    replace: "return { time: time.replace(/(\\.\\d{3})\\d+/, '$1'), stream",
    fails: ['Log format > keeps the time exactly as the runtime wrote it'],
  },
  {
    name: 'does-not-send-only-empty-lines',
    find: 'lines.length > 0 &&',
    replace: 'lines.some((l) => l.text) &&',
    fails: ['Delivery > delivers an empty line'],
  },
  {
    name: 'drops-what-waits-when-its-file-is-gone',
    find: 'before?.waiting ?? {}',
    replace: 'before && files.some((f) => f.id === before.file) ? before.waiting : {}',
    fails: ['Delivery > keeps a waiting piece when its file is truncated or deleted'],
  },
  {
    name: 'drops-what-waits-when-its-file-is-emptied',
    find: 'before?.waiting ?? {}',
    replace:
      'before?.file === place.file && place.position < before.position ? {} : before?.waiting ?? {}',
    fails: ['Delivery > keeps a waiting piece when its file is truncated or deleted'],
  },
  {
    name: 'reads-a-log-ten-times-in-a-call',
    find: 'for (;;) {',
    replace: 'for (let i = 0; ; i++) { if (i === 10) return true;',
    fails: ['Delivery > reads a log to the end over several reads'],
  },
  {
    name: 'sends-a-thousand-lines-of-a-text',
    find: 'store.send(path, lines)',
    replace: 'store.send(path, lines.slice(0, 1000))',
    fails: ['Delivery > handles a read with very many lines'],
  },
  {
    name: 'saves-after-send-has-thrown',
    find: 'if (lines.length > 0 && !store.send(path, lines)) return false;',
    replace: 'try { if (lines.length > 0 && !store.send(path, lines)) return false; } catch {}',
    fails: ['Delivery > saves no checkpoint if send throws'],
  },
  {
    name: 'gives-up-after-five-refusals',
    find: '!store.send(path, lines)',
    replace: '!store.send(path, lines) && (this.refusals = (this.refusals ?? 0) + 1) < 5',
    fails: ['Delivery > resends lines that the store rejected'],
  },
  {
    name: 'a-log-without-files-ends-the-call',
    find: 'const { disk, store, checkpoints } = this.#parts;',
    replace: 'const { disk, store, checkpoints } = this.#parts; if (!files.length) return false;',
    fails: ['Delivery > continues past a log that has no files'],
  },
];
