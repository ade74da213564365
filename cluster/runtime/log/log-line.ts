/** A line of a container's log file, in the format that container runtimes write and kubelets read. */
export interface LogLine {
  /** Milliseconds since 1970. */
  readonly at: number;
  readonly stream: 'stdout' | 'stderr';
  /** False if the container has not ended the line here. */
  readonly full: boolean;
  readonly text: string;
}

/** Upstream: kubernetes pkg/kubelet/kuberuntime/logs/logs.go (parseCRILog): time, stream, `F` or `P`, text. */
export function formatLogLine({ at, stream, full, text }: LogLine): string {
  return `${formatLogTime(at)} ${stream} ${full ? 'F' : 'P'} ${text}\n`;
}

/** Reads what formatLogLine wrote. */
export function parseLogLine(line: string): LogLine {
  const [time = '', stream, tag = ''] = line.split(' ', 3);
  const text = line.slice(time.length + (stream?.length ?? 0) + tag.length + 3);
  const at = Date.parse(time);
  return { at, stream: stream === 'stderr' ? 'stderr' : 'stdout', full: tag !== 'P', text };
}

/** With nine digits, as the real ones. */
export function formatLogTime(at: number): string {
  return new Date(at).toISOString().replace('Z', '000000Z');
}
