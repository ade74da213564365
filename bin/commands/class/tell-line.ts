import { makeVisible } from '../../../text/index.ts';
import { clearLine } from './class-progress.ts';

/** Says what people should know while a command runs, such as that it waits for the database; never among the results. */
export function tellLine(line: string, stream: NodeJS.WriteStream = process.stderr): void {
  stream.write(`${stream.isTTY ? clearLine : ''}${makeVisible(line)}\n`);
}
