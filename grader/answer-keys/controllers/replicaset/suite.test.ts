// The groups in the order of the brief. Each file's are in a function: what is imported for its effect alone is left out of a bundle.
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
