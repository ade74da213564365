import { EtcdError } from 'course/kit';
import { RealEtcdError } from './etcd-gateway.ts';

/**
 * A request's return value or error message, in a form that tests can compare between a reference
 * solution and real etcd.
 */
export type EtcdOutcome = { readonly value: unknown } | { readonly rejected: string };

/**
 * Runs a request against a reference solution or real etcd and captures the outcome. Rethrows
 * anything that isn't an etcd error.
 */
export async function captureOutcome(request: () => unknown): Promise<EtcdOutcome> {
  try {
    return { value: await request() };
  } catch (error) {
    if (error instanceof EtcdError || error instanceof RealEtcdError)
      return { rejected: error.message };
    throw error;
  }
}
