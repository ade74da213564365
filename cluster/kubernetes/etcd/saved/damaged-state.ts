/** Thrown when etcd's saved state is unreadable or incomplete. */
export class DamagedState extends Error {
  override readonly name = 'DamagedState';
}

/** Parses one line of JSON. `file` and `lineNumber` are only used in the error message. */
export function parseJsonLine<T>(line: string, file: 'snapshot' | 'log', lineNumber: number): T {
  try {
    return JSON.parse(line) as T;
  } catch {
    throw new DamagedState(
      `line ${lineNumber} of etcd's ${file} is damaged: ${JSON.stringify(line.slice(0, 60))}`,
    );
  }
}
