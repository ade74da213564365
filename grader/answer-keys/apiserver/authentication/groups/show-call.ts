import { attachCalls } from '#suite';

/**
 * Runs a call and makes a failure show it as `text`, because its real arguments are mostly keys and
 * certificates.
 */
export function showCall<T>(text: string, call: () => T): T {
  attachCalls(() => [text]);
  try {
    return call();
  } catch (error) {
    const { name, message } = error as Error;
    attachCalls(() => [`${text} -> threw ${name}: ${message}`]);
    throw error;
  }
}
