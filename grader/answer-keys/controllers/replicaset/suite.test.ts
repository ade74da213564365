// The test groups, in the same order as the brief. Each file exports a function, because the
// bundler drops imports that exist only for side effects.
// @seed 481199715

import { testCounting } from './groups/counting.ts';
import { testCreating } from './groups/creating.ts';
import { testDeleting } from './groups/deleting.ts';
import { testDeletionOrder } from './groups/deletion-order.ts';
import { testEventHandlers } from './groups/event-handlers.ts';

testCounting();
testCreating();
testDeletionOrder();
testDeleting();
testEventHandlers();
