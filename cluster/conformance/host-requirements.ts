import { suggestIsolationBriefly } from '../../grader/hosting.ts';
import { hasProgram, hostSearchPath, isolatedSearchPath } from '../runtime/images/has-program.ts';
import { formatInstallCommand } from '../runtime/images/install-command.ts';
import type { ConformanceArea, ConformanceCheck } from './conformance-check.ts';

/**
 * Commands that checks run in containers and that a host may lack, mapped to their Debian packages.
 */
const debianPackages = { bash: 'bash', ip: 'iproute2', script: 'bsdutils' };

/** What a host offers to a cluster's Pods. */
export interface HostCapabilities {
  readonly hasIsolation: boolean;
  readonly hasProgram: (name: string) => boolean;
}

/**
 * Returns this host's capabilities for a cluster that was started with or without Pod isolation.
 */
export function getHostCapabilities(hasIsolation: boolean): HostCapabilities {
  const searchPath = hasIsolation ? isolatedSearchPath() : hostSearchPath();
  return { hasIsolation, hasProgram: (name) => hasProgram(name, searchPath) };
}

/** Marks each check as requiring Pod isolation. */
export function requireIsolation(checks: readonly ConformanceCheck[]): ConformanceCheck[] {
  return checks.map((check) => ({ ...check, needs: ['isolation', ...(check.needs ?? [])] }));
}

/**
 * Returns the area with only the checks that the host can run. The others move to `leftOut`, each
 * with a reason.
 */
export function selectRunnableChecks(
  { name, checks, leftOut }: ConformanceArea,
  host: HostCapabilities,
): ConformanceArea {
  const skipped = checks.flatMap((check) => {
    const why = getSkipReason(check, host);
    return why ? [{ test: check.name, why, notHere: true as const }] : [];
  });
  const runnable = checks.filter((check) => !getSkipReason(check, host));
  return { name, checks: runnable, leftOut: [...leftOut, ...skipped] };
}

function getSkipReason(
  { needs = [] }: ConformanceCheck,
  host: HostCapabilities,
): string | undefined {
  if (needs.includes('isolation') && !host.hasIsolation)
    return `Pods need their own files, users and network, which requires bubblewrap. ${suggestIsolationBriefly()}`;
  const program = needs.find((each) => each !== 'isolation' && !host.hasProgram(each));
  if (!program || program === 'isolation') return undefined;
  return `Pods need the ${program} command. Install it with: ${formatInstallCommand({ apt: debianPackages[program] })}`;
}
