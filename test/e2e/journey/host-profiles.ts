/**
 * A type of machine that users have, described by how it differs from a Linux with every tool
 * installed.
 */
export interface HostProfile {
  readonly name: string;
  /** The sandbox that verdicts should report on this host. */
  readonly sandbox: 'bubblewrap' | 'process';
  /** Returns whether this host has the given binary from the real machine. */
  readonly has: (binary: string) => boolean;
  /** Shell scripts that replace binaries, keyed by binary name. */
  readonly scripts?: Readonly<Record<string, string>>;
  /**
   * Emulates macOS: no /proc, 127.0.0.1 is the only loopback address, and the course takes its
   * macOS code paths.
   */
  readonly isMac?: boolean;
  /** Set for the hosts that every CI run tests. The others are tested nightly. */
  readonly alwaysRuns?: boolean;
}

const allExcept =
  (...missing: string[]) =>
  (binary: string): boolean =>
    !missing.includes(binary);

/** Rarely installed, so the course must not depend on them. */
const rareBinaries = ['dig', 'nslookup', 'host', 'etcdctl'];
const linuxOnlyBinaries = [
  'bwrap',
  'prlimit',
  'setpriv',
  'taskset',
  'unshare',
  'setsid',
  'ip',
  'ss',
];
/** Binaries that every system has. */
const essentialBinaries =
  'sh dash bash env cat cp mv rm ln ls mkdir chmod echo printf sleep test true false date id uname grep sed head tail';

/** The hosts that the journey test runs on. */
export const hostProfiles: readonly HostProfile[] = [
  {
    name: 'Linux with bubblewrap',
    sandbox: 'bubblewrap',
    has: allExcept(...rareBinaries),
    alwaysRuns: true,
  },
  {
    name: 'Ubuntu with bubblewrap blocked',
    sandbox: 'process',
    has: allExcept(...rareBinaries),
    scripts: {
      bwrap: `[ "$1" = --version ] && exec echo bubblewrap 0.9.0
echo 'bwrap: setting up uid map: Permission denied' >&2
exit 1`,
    },
  },
  {
    name: 'an emulated Mac',
    sandbox: 'process',
    has: allExcept(...linuxOnlyBinaries, 'wget', 'etcdctl'),
    isMac: true,
  },
  {
    name: 'a minimal machine with Node and kubectl',
    sandbox: 'process',
    has: (binary) => essentialBinaries.split(' ').includes(binary),
  },
];
