import { testInterrupt } from './test-interrupt.ts';

testInterrupt('closing the terminal');
