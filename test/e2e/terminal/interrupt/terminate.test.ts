import { testInterrupt } from './test-interrupt.ts';

testInterrupt('SIGTERM');
