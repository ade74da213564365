// The browser's replacement for cluster/supervisor/core-code.ts.
import { fetchJsonAsset } from '../grading/fetch-json-asset.ts';

/** Fetches a precompiled program of the cluster's core. It's loaded when the first scene plays. */
export async function readCoreCode(name = 'core'): Promise<string> {
  return (await fetchJsonAsset<{ code: string }>(`cluster/${name}.json`)).code;
}
