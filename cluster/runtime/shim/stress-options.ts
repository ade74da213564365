import { parseQuantity } from 'course/kit';
import { parseFlags } from './web/agnhost-ports.ts';

export interface StressOptions {
  readonly processors: number;
  readonly bytes: number;
  /** 0 means no timeout. */
  readonly seconds: number;
}

type Units = Readonly<Record<string, number>>;

/** These aren't Kubernetes quantities: `256m` is 256 MiB, and `1Gi` is an error. */
const byteUnits: Units = { b: 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };
const timeUnits: Units = { s: 1, m: 60, h: 3600, d: 86_400, y: 31_536_000 };

/** Parses the flags of `polinux/stress` (stress 1.0.7) and `vish/stress`. Throws if one is invalid. */
export function parseStressOptions(args: readonly string[]): StressOptions {
  const flags = parseFlags(args);
  const workers = Number(flags.vm ?? flags.m ?? (flags['vm-bytes'] ? 1 : 0));
  const total = Number(parseQuantity(flags['mem-total'] ?? '0').nano) / 1e9;
  return {
    processors: Number(flags.cpu ?? flags.c ?? flags.cpus ?? 0),
    bytes: total + workers * parseAmount(flags['vm-bytes'] ?? '256M', byteUnits),
    seconds: parseAmount(flags.timeout ?? flags.t ?? '0', timeUnits),
  };
}

/** Like stress, reads only the leading digits and the last character, so `1.5G` is 1 GiB. */
function parseAmount(text: string, units: Units): number {
  const suffix = text.slice(-1);
  const factor = /\d/.test(suffix) ? 1 : units[suffix.toLowerCase()];
  if (!factor) throw new Error(`unrecognized suffix: ${suffix}`);
  if (!/^\d/.test(text)) throw new Error(`invalid number: ${text}`);
  return Number.parseInt(text, 10) * factor;
}
