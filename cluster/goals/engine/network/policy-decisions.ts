// Describes calls to the learner's `decide` for a goal's debrief.
import type { Pod } from 'course/kit';
import type { Call, CallSummary } from '#scene';

interface Connection {
  readonly from: { readonly pod?: Pod };
  readonly to: { readonly pod?: Pod };
  readonly protocol: string;
  readonly port: number;
}

export type DecideCall = Call<[policies: unknown, Connection], { allowed: boolean }>;

/**
 * Summarizes the last call that had this verdict on a connection, which is written like
 * `sender → coredns:53/UDP`. Each Pod is named by its name up to the first dash.
 */
export function summarizeDecision(
  calls: readonly DecideCall[],
  connection: string,
  verdict: 'allowed' | 'denied',
  meaning: string,
): CallSummary | undefined {
  const call = calls.findLast(
    ({ args, result }) =>
      formatConnection(args[1]) === connection && result.allowed === (verdict === 'allowed'),
  );
  const asked = `decide(policies, ${connection})`;
  return call && { asked, answered: JSON.stringify(call.result), meaning };
}

/** Keeps only the last call about each connection, for statements about the present. */
export function keepLatest(calls: readonly DecideCall[]): DecideCall[] {
  return [...new Map(calls.map((call) => [formatConnection(call.args[1]), call])).values()];
}

function formatConnection({ from, to, port, protocol }: Connection): string {
  const [caller, server] = [from, to].map(({ pod }) => pod?.metadata?.name?.split('-')[0]);
  return `${caller} → ${server}:${port}/${protocol}`;
}
