/** What an etcd has left behind cannot be read, or part of it is missing. */
export class DamagedState extends Error {
  override readonly name = 'DamagedState';
}

/** Reads a line that holds JSON. `file` and `number` are for the error. */
export function readLine<T>(line: string, file: 'snapshot' | 'log', number: number): T {
  try {
    return JSON.parse(line) as T;
  } catch {
    throw new DamagedState(
      `line ${number} of etcd's ${file} is damaged: ${JSON.stringify(line.slice(0, 60))}`,
    );
  }
}
