import { fileOutputLimits } from '../../grader/hosting.ts';
import { t } from '../../text/messages.ts';
import {
  type CollectedLine,
  type LineFilter,
  LineReader,
} from '../addons/log-collector/line-reader.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { type ConsoleStream, maxConsoleBytes } from './console-log.ts';

const { windowMs, maxLines, maxLineChars } = fileOutputLimits;

/** A line from a container, or from one of the learner's files, which belongs to no Pod. */
export interface LogLine extends CollectedLine {
  readonly file?: string;
}

/** Each call to `read` resumes where the previous one ended. */
export interface LogReader {
  read(): Iterable<LogLine>;
}

/** Reads the containers' logs and the learner's console output. Throws SelectorSyntaxError. */
export function readLogs(root: string, filter: LineFilter): LogReader {
  const { namespace, pod, container, selector, text = '', since = 0 } = filter;
  const containers = new LineReader(root, filter);
  if ((namespace ?? pod ?? container ?? selector) !== undefined) return containers;
  const files = new LineReader(root, { since }, new ClusterFolder(root).console);
  const matchedFiles = new Set<string>();
  return {
    *read() {
      yield* containers.read();
      for (const stored of files.read()) {
        const line = toConsoleLine(stored);
        const isMatch = line.text.includes(text) || stored.container.includes(text);
        if (isMatch) matchedFiles.add(stored.container);
        // What a file's notice says was left out may have matched too.
        if (isMatch || (stored.stream !== 'stdout' && matchedFiles.has(stored.container)))
          yield line;
      }
    },
  };
}

function toConsoleLine(line: CollectedLine): LogLine {
  return {
    ...line,
    container: '',
    file: line.container || 'console',
    stream: line.stream === 'stdout' ? 'stdout' : 'stderr',
    text: formatText(line.stream as ConsoleStream, line.text),
  };
}

function formatText(stream: ConsoleStream, text: string): string {
  switch (stream) {
    case 'stdout':
      if (text.length <= maxLineChars) return text;
      return `${text.slice(0, maxLineChars)} ${t('(the rest of this line was left out)')}`;
    case 'paused':
      return t('(over {lines} lines: leaving out the rest for up to {seconds} seconds)', {
        lines: maxLines,
        seconds: windowMs / 1000,
      });
    case 'skipped':
      return t('(console calls left out: {calls})', { calls: text });
    case 'deleted':
      return t("(your files' oldest output was deleted, to stay under {megabytes} MB)", {
        megabytes: maxConsoleBytes / 1_000_000,
      });
  }
}
