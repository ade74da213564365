/** A line of a container's log file, in the CRI log format. */
export interface LogLine {
  /** Unix time in milliseconds. */
  readonly at: number;
  readonly stream: 'stdout' | 'stderr';
  /** False for a partial line, which the next entry continues. */
  readonly full: boolean;
  readonly text: string;
}

/**
 * Formats a line as: time, stream, `F` (full) or `P` (partial), text.
 * Upstream: kubernetes pkg/kubelet/kuberuntime/logs/logs.go (parseCRILog).
 */
export function formatLogLine({ at, stream, full, text }: LogLine): string {
  return `${formatLogTime(at)} ${stream} ${full ? 'F' : 'P'} ${text}\n`;
}

/** Parses the output of `formatLogLine`. */
export function parseLogLine(line: string): LogLine {
  const [time = '', stream, tag = ''] = line.split(' ', 3);
  const text = line.slice(time.length + (stream?.length ?? 0) + tag.length + 3);
  const at = Date.parse(time);
  return { at, stream: stream === 'stderr' ? 'stderr' : 'stdout', full: tag !== 'P', text };
}

/** Formats a timestamp with nine fractional digits, as real runtimes do. */
export function formatLogTime(at: number): string {
  return new Date(at).toISOString().replace('Z', '000000Z');
}
