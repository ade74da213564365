// Stands for grader/engine/suite/suite-code.ts.

import type { SuiteCode } from '../../grader/browser.ts';
import { fetchBuilt } from './fetch-built.ts';

/** A suite, and why it cannot run here, if it cannot. */
export interface SiteSuite extends SuiteCode {
  readonly refusal?: string;
}

/** What the suites of these exercises need, and no browser has. */
const needs: Readonly<Record<string, string>> = {
  // A browser's own cryptography is asynchronous, and reads no certificates.
  'apiserver/authentication': 'keys and certificates',
};

/** The suite of an exercise, as the build compiled it. */
export async function loadSuiteCode(id: string): Promise<SiteSuite> {
  const suite = await fetchBuilt<SuiteCode>(`suites/${id}.json`);
  if (!needs[id]) return suite;
  const refusal = `The tests of this exercise use ${needs[id]}, which need the installed course. Download your workspace and continue there.`;
  return { ...suite, refusal };
}
