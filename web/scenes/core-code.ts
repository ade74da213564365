// Stands for cluster/supervisor/core-code.ts.
import { fetchJsonAsset } from '../grading/fetch-json-asset.ts';

/** A program of the cluster's core, as the build compiled it. It is loaded when the first scene plays. */
export async function readCoreCode(name = 'core'): Promise<string> {
  return (await fetchJsonAsset<{ code: string }>(`cluster/${name}.json`)).code;
}
