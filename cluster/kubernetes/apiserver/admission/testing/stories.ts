import { pluginScenario } from './plugin-story.ts';
import type { Step } from './story.ts';
import { tokenScenario } from './token-story.ts';
import { webhookScenario } from './webhook-story.ts';

/**
 * The scenarios, keyed by the name of their recording. Each creates objects whose names start with
 * `prefix`.
 */
export const scenarios: Readonly<
  Record<string, (prefix: string, clientConfig: (path: string) => object) => Step[]>
> = { webhooks: webhookScenario, tokens: tokenScenario, plugins: pluginScenario };

/** The placeholder that replaces `prefix` in the recordings. */
export const recordedPrefix = 'story';
