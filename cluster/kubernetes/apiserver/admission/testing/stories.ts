import { pluginStory } from './plugin-story.ts';
import type { Step } from './story.ts';
import { tokenStory } from './token-story.ts';
import { webhookStory } from './webhook-story.ts';

/** The stories by the names of their recordings. Each makes objects whose names begin with `space`. */
export const stories: Readonly<
  Record<string, (space: string, clientConfig: (path: string) => object) => Step[]>
> = { webhooks: webhookStory, tokens: tokenStory, plugins: pluginStory };

/** What stands for `space` in the recordings. */
export const recordedSpace = 'story';
