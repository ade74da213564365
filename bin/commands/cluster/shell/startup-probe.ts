import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { quoteShellArg } from '../../../../platform/index.ts';
import { isInstalled } from '../installed-programs.ts';

/** The files that show how far a shell got with the user's startup files. */
export class StartupProbe {
  /** The standard input for the user's files. */
  readonly input: string;
  readonly #versions: string;
  readonly #greeting: string;

  constructor(folder: string, greeting: string) {
    this.input = join(folder, 'input');
    this.#versions = join(folder, 'versions');
    this.#greeting = join(folder, 'greeting');
    // A shell that reads this identifies itself. A question in a startup file only gets the `#`.
    const versions = 'bash=$BASH_VERSION zsh=$ZSH_VERSION fish=$FISH_VERSION';
    const hideFromHistory = `export HISTFILE=${quoteShellArg(join(folder, 'history'))}`;
    const identify = `echo "${versions}" >>${quoteShellArg(this.#versions)}`;
    writeFileSync(this.input, `#\n${hideFromHistory}; ${identify}\n`);
    writeFileSync(this.#versions, '');
    writeFileSync(this.#greeting, greeting);
  }

  /** Returns code that prints the greeting, and removes it to show that the shell is connected. */
  formatGreeting(): string {
    const file = quoteShellArg(this.#greeting);
    return `command cat ${file}; command rm -f ${file}`;
  }

  isConnected(): boolean {
    return !existsSync(this.#greeting);
  }

  /** Returns another shell that the user's files started. */
  findSuccessor(): string | undefined {
    return readFileSync(this.#versions, 'utf8')
      .match(/\w+(?==\d)/g)
      ?.find(isInstalled);
  }
}
