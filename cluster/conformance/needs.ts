import { hasProgram, hostSearchPath, isolatedSearchPath } from '../runtime/images/has-program.ts';
import { formatInstallCommand } from '../runtime/images/install-command.ts';
import type { ConformanceArea, ConformanceCheck } from './conformance-check.ts';

/** Programs that checks run in containers, and that not every computer has, with their packages on Debian. */
const packages = { bash: 'bash', ip: 'iproute2', script: 'bsdutils' };

/** What a computer has for the Pods of a cluster. */
export interface Computer {
  readonly hasWalls: boolean;
  readonly hasProgram: (name: string) => boolean;
}

/** This computer, for a cluster that has started with or without walls. */
export function thisComputer(hasWalls: boolean): Computer {
  const folders = hasWalls ? isolatedSearchPath() : hostSearchPath();
  return { hasWalls, hasProgram: (name) => hasProgram(name, folders) };
}

/** The same checks, for computers on which Pods have walls. */
export function needingWalls(checks: readonly ConformanceCheck[]): ConformanceCheck[] {
  return checks.map((check) => ({ ...check, needs: ['walls', ...(check.needs ?? [])] }));
}

/** An area with the checks that a computer can try. The others are left out, each with its reason. */
export function fitArea(
  { name, checks, leftOut }: ConformanceArea,
  computer: Computer,
): ConformanceArea {
  const notTried = checks.flatMap((check) => {
    const why = explainLack(check, computer);
    return why ? [{ test: check.name, why, notHere: true as const }] : [];
  });
  const tried = checks.filter((check) => !explainLack(check, computer));
  return { name, checks: tried, leftOut: [...leftOut, ...notTried] };
}

function explainLack({ needs = [] }: ConformanceCheck, computer: Computer): string | undefined {
  if (needs.includes('walls') && !computer.hasWalls)
    return 'Pods need their own files, users and network, which requires bubblewrap on Linux. Run `npx course doctor` for details.';
  const program = needs.find((each) => each !== 'walls' && !computer.hasProgram(each));
  if (!program || program === 'walls') return undefined;
  return `Pods need the ${program} command. Install it with: ${formatInstallCommand({ apt: packages[program] })}`;
}
