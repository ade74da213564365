/** A closed tab leaves no terminal behind that has to be given back. */
export class TerminalWatchdog {
  start(): void {}
  stop(): void {}
}
