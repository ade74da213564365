import { msg } from '../../../text/messages.ts';
import type { Addon } from '../addon.ts';

/**
 * Helm needs nothing running in the cluster, because `cluster install` does the work. This add-on
 * only advertises the command.
 */
export const helm: Addon = {
  name: msg('Packages'),
  id: 'helm',
  open: async () => ({ use: 'npx course cluster install shop', close: () => {} }),
};
