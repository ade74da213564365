import { testInterrupt } from './test-interrupt.ts';

testInterrupt('kill -9');
