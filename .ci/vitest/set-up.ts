// Runs before each file of tests. They are as short as gradings, and take a quarter less processor time with the same flags.
import { tuneV8 } from '../../grader/engine/tune-v8.ts';

tuneV8();
