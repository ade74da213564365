// Runs before each file of tests. They compete for the processors as the gradings of a class do, and get the same flags.
import { tuneV8 } from '../../grader/engine/tune-v8.ts';

tuneV8();
