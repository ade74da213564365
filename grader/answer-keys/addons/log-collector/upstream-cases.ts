import type { LogLine } from '#exercise/addons/log-collector';

/** The upstream file and test of a case, and our own description of it. */
export type Origin = readonly [file: string, test: string, description: string];

const kubelet = 'kubernetes pkg/kubelet/kuberuntime/logs/logs_test.go';
const container = 'opentelemetry pkg/stanza/operator/parser/container/parser_test.go';
const multiline = 'fluent-bit tests/internal/multiline.c';
const files = 'opentelemetry pkg/stanza/fileconsumer/file_test.go';
const rotated = 'opentelemetry pkg/stanza/fileconsumer/rotation_test.go';
const tail = 'fluentd test/plugin/test_in_tail.rb';

const timestamp = '2016-10-20T18:39:20.57606443Z';

/** Log file lines and how they parse. */
export const lineCases: readonly {
  readonly origin: Origin;
  readonly line: string;
  /** Omitted if the line isn't in the CRI log format. */
  readonly parsed?: readonly [LogLine['stream'], 'full' | 'partial', text: string];
}[] = [
  {
    origin: [kubelet, 'TestParseLog', 'stdout'],
    line: `${timestamp} stdout F cri stdout test log`,
    parsed: ['stdout', 'full', 'cri stdout test log'],
  },
  {
    origin: [kubelet, 'TestParseLog', 'stderr'],
    line: `${timestamp} stderr F cri stderr test log`,
    parsed: ['stderr', 'full', 'cri stderr test log'],
  },
  {
    origin: [kubelet, 'TestParseLog', 'an unsupported format'],
    line: 'unsupported log format test log',
  },
  {
    origin: [kubelet, 'TestParseLog', 'a partial line'],
    line: `${timestamp} stdout P cri stdout partial test log`,
    parsed: ['stdout', 'partial', 'cri stdout partial test log'],
  },
  {
    origin: [kubelet, 'TestParseLog', 'a piece with several tags'],
    line: `${timestamp} stdout P:TAG1:TAG2 cri stdout partial test log`,
    parsed: ['stdout', 'partial', 'cri stdout partial test log'],
  },
  {
    origin: [container, 'TestRecombineProcess', 'CRI-O writes local time'],
    line: '2024-04-13T07:59:37.505201169-10:00 stdout F standalone crio line which is awesome!',
    parsed: ['stdout', 'full', 'standalone crio line which is awesome!'],
  },
  {
    origin: [container, 'TestRecombineProcess', 'containerd writes UTC'],
    line: '2024-04-13T07:59:37.505201169Z stdout F standalone containerd line which is awesome!',
    parsed: ['stdout', 'full', 'standalone containerd line which is awesome!'],
  },
  {
    origin: [container, 'TestFormatDetectionFailure', 'an unknown format'],
    line: 'invalid container format',
  },
  {
    origin: [multiline, 'issue_6703_disabled', 'an empty line'],
    line: '2025-01-01T00:00:00.000000001Z stdout F ',
    parsed: ['stdout', 'full', ''],
  },
  ...['    ', '    4 spaces', '4 spaces    ', '\t', '\ttab', 'tab\t'].map((text) => ({
    origin: [tail, 'test_whitespace', `the text ${JSON.stringify(text)}`] as const,
    line: `${timestamp} stdout F ${text}`,
    parsed: ['stdout', 'full', text] as const,
  })),
];

/** Pieces written as `stream tag text`, and the lines they join into. */
export const pieceCases: readonly {
  readonly origin: Origin;
  readonly pieces: readonly string[];
  readonly lines: readonly string[];
}[] = [
  {
    origin: [multiline, 'cri', 'three pieces of stdout, then three of stderr'],
    pieces: [
      ...['stdout P 1a. some ', 'stdout P multiline ', 'stdout F log'],
      ...['stderr P 1b. some ', 'stderr P multiline ', 'stderr F log'],
    ],
    lines: ['1a. some multiline log', '1b. some multiline log'],
  },
  {
    origin: [multiline, 'cri', 'full lines on both streams'],
    pieces: [
      ...['stdout F 3a. non multiline 1', 'stdout F 4a. non multiline 2'],
      ...['stderr F 3b. non multiline 1', 'stderr F 4b. non multiline 2'],
    ],
    lines: [
      '3a. non multiline 1',
      '4a. non multiline 2',
      '3b. non multiline 1',
      '4b. non multiline 2',
    ],
  },
  {
    origin: [multiline, 'docker_cri_chain', 'full lines are emitted immediately'],
    pieces: ['stdout F first message', 'stdout F second message', 'stdout F third message'],
    lines: ['first message', 'second message', 'third message'],
  },
  {
    origin: [multiline, 'issue_6703_all_empty', 'only empty lines'],
    pieces: ['stdout F ', 'stdout F ', 'stdout F '],
    lines: ['', '', ''],
  },
  {
    origin: [container, 'TestRecombineProcess', 'two pieces, split mid-word'],
    pieces: ['stdout P standalone crio line which i', 'stdout F s awesome!'],
    lines: ['standalone crio line which is awesome!'],
  },
  {
    origin: [kubelet, 'TestReadLogsLimitsWithTimestamps', '10000 pieces, then an empty full one'],
    pieces: [...Array.from({ length: 10_000 }, (_, i) => `stdout P ${i}`), 'stdout F '],
    lines: [Array.from({ length: 10_000 }, (_, i) => i).join('')],
  },
];

/** One step of a scenario. `collects` runs the collector and lists the lines that must arrive. */
export type Step =
  | { readonly write: string; readonly to?: string }
  /** Appends to the file that was rotated most recently. */
  | { readonly writeOld: string }
  | { readonly collects: readonly string[] }
  | 'rename'
  | 'empty'
  | 'restart';

const write = (text: string, to?: string): Step => ({ write: text, ...(to && { to }) });
const collects = (...texts: string[]): Step => ({ collects: texts });
const numberedLines = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => `test${from + i}`);
const longText = (character: string) => character.repeat(2000);

/** Scenarios in which log files are written, renamed and truncated. */
export const fileCases: readonly { readonly origin: Origin; readonly steps: readonly Step[] }[] = [
  {
    origin: [files, 'TestReadExistingLogs', 'lines written before startup'],
    steps: [write('testlog1\ntestlog2\n'), collects('testlog1', 'testlog2')],
  },
  {
    origin: [files, 'TestReadNewLogs', 'a file created after startup'],
    steps: [collects(), write('testlog\n'), collects('testlog')],
  },
  {
    origin: [files, 'TestReadExistingAndNewLogs', 'one line before startup and one after'],
    steps: [write('testlog1\n'), collects('testlog1'), write('testlog2\n'), collects('testlog2')],
  },
  {
    origin: [files, 'TestStartAtEndNewFile', 'a new file with two lines'],
    steps: [collects(), write('testlog1\ntestlog2\n'), collects('testlog1', 'testlog2')],
  },
  {
    origin: [files, 'TestEmptyLine', 'an empty line between two others'],
    steps: [write('testlog1\n\ntestlog2\n'), collects('testlog1', '', 'testlog2')],
  },
  {
    origin: [files, 'TestMultipleEmpty', 'several empty lines'],
    steps: [
      write('\n\ntestlog1\n\n\ntestlog2\n'),
      ...[collects('', '', 'testlog1', '', '', 'testlog2'), collects()],
    ],
  },
  {
    origin: [files, 'TestLeadingEmpty', 'a leading empty line'],
    steps: [write('\ntestlog1\ntestlog2\n'), collects('', 'testlog1', 'testlog2'), collects()],
  },
  {
    origin: [files, 'TestSplitWrite', 'a line that is written in two parts'],
    steps: [write('testlog1'), collects(), write('testlog2\n'), collects('testlog1testlog2')],
  },
  {
    origin: [files, 'TestIgnoreEmptyFiles', 'files that are empty at first'],
    steps: [
      ...[write('', 'b'), write('testlog1\n', 'a'), write('testlog2\n', 'c')],
      ...[collects('testlog1', 'testlog2'), write('testlog3\n', 'b'), collects('testlog3')],
    ],
  },
  {
    origin: [files, 'TestDecodeBufferIsResized', 'a line of 4097 characters'],
    steps: [write(`${'x'.repeat(4097)}\n`), collects('x'.repeat(4097))],
  },
  {
    origin: [files, 'TestMultiFileSimple', 'two files'],
    steps: [write('testlog1\n', 'a'), write('testlog2\n', 'b'), collects('testlog1', 'testlog2')],
  },
  {
    origin: [files, 'TestManyLogsDelivered', 'a thousand lines, each once'],
    steps: [
      write(`${numberedLines(0, 999).join('\n')}\n`),
      collects(...numberedLines(0, 999)),
      collects(),
    ],
  },
  ...[(character: string) => character.repeat(20), longText].map((line) => ({
    origin: [files, 'TestRestartOffsets', `lines of ${line('x').length} characters`] as const,
    steps: [
      ...[
        write(`${line('a')}\n`),
        collects(line('a')),
        write(`${line('b')}\n`),
        collects(line('b')),
      ],
      ...['restart' as const, write(`${line('c')}\n`), collects(line('c'))],
      ...[write(`${line('d')}\n`), collects(line('d'))],
    ],
  })),
  {
    origin: [rotated, 'TestMoveFile', 'a renamed file is not read again'],
    steps: [write('testlog1\n'), collects('testlog1'), 'rename', collects()],
  },
  {
    origin: [rotated, 'TestTrackMovedAwayFiles', 'a renamed file is appended to'],
    steps: [
      ...[write('testlog1\n'), collects('testlog1'), 'rename' as const],
      ...[{ writeOld: 'testlog2\n' }, collects('testlog2')],
    ],
  },
  {
    origin: [rotated, 'TestTrackRotatedFilesLogOrder', 'the old file comes before the new one'],
    steps: [
      ...[write('testlog1\n'), collects('testlog1'), write('testlog2\n'), 'rename' as const],
      ...[write('testlog3\n'), collects('testlog2', 'testlog3')],
    ],
  },
  {
    origin: [rotated, 'TestTruncateThenWrite', 'a file is truncated and written again'],
    steps: [
      ...[write('testlog1\ntestlog2\n'), collects('testlog1', 'testlog2'), 'empty' as const],
      ...[write('testlog3\n'), collects('testlog3'), collects()],
    ],
  },
  {
    origin: [rotated, 'TestFileMovedWhileOff_BigFiles', 'renamed while the collector is down'],
    steps: [
      ...[write(`${longText('a')}\n`), collects(longText('a')), 'rename' as const],
      ...[write(`${longText('b')}\n`), 'restart' as const, collects(longText('b'))],
    ],
  },
  {
    origin: [rotated, 'TestTenPollCycleForOneFile', 'ten polls of one file'],
    steps: numberedLines(0, 9).flatMap((text) => [write(`${text}\n`), collects(text)]),
  },
  {
    origin: [rotated, 'TestRotation/NoDeletion', 'ten lines in each of two files'],
    steps: [
      ...[write(`${numberedLines(0, 9).join('\n')}\n`), 'rename' as const],
      ...[write(`${numberedLines(10, 19).join('\n')}\n`), collects(...numberedLines(0, 19))],
    ],
  },
  {
    origin: [tail, 'test_rotate_file_with_read_from_head', 'two lines before, two after'],
    steps: [
      ...[write('test1\ntest2\n'), collects('test1', 'test2'), write('test3\ntest4\n')],
      ...['rename' as const, write('test5\ntest6\n'), collects('test3', 'test4', 'test5', 'test6')],
    ],
  },
  {
    origin: [tail, 'test_rotate_file_with_write_old', 'a late write to the rotated file'],
    steps: [
      ...[write('test3\ntest4\n'), collects('test3', 'test4'), 'rename' as const],
      ...[{ writeOld: 'test7\ntest8\n' }, collects('test7', 'test8')],
      ...[write('test5\ntest6\n'), collects('test5', 'test6')],
    ],
  },
  {
    origin: [tail, 'test_truncate_file', 'truncation after an incomplete line'],
    steps: [
      ...[write('test1\ntest2\n'), collects('test1', 'test2'), write('test3\ntest4\n')],
      ...[collects('test3', 'test4'), 'empty' as const, write('test1\n'), collects('test1')],
    ],
  },
  {
    origin: [tail, 'test_lf', 'a line is complete only after its line feed'],
    steps: [write('test3'), collects(), write('test4\n'), collects('test3test4')],
  },
];
