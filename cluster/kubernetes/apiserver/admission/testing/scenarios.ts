import { pluginScenario } from './plugin-scenario.ts';
import type { Step } from './run-scenario.ts';
import { tokenScenario } from './token-scenario.ts';
import { webhookScenario } from './webhook-scenario.ts';

/**
 * The scenarios, keyed by the name of their recording. Each creates objects whose names start with
 * `prefix`.
 */
export const scenarios: Readonly<
  Record<string, (prefix: string, clientConfig: (path: string) => object) => Step[]>
> = { webhooks: webhookScenario, tokens: tokenScenario, plugins: pluginScenario };

/** The placeholder that replaces `prefix` in the recordings. */
export const recordedPrefix = 'story';
