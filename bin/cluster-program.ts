// The entry point of the cluster's daemon. It's in this layer because `cluster/` knows nothing about
// a learner's saved versions, and a file that the cluster sees pass must become one.
import { runDaemon } from '../cluster/daemon/main.ts';
import { gradeAndSaveVersion } from '../learner/index.ts';

runDaemon({ grade: gradeAndSaveVersion });
