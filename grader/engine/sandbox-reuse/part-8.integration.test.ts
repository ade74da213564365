import { compareAllSolutions } from '../testing/sandbox-reuse.ts';

compareAllSolutions(8);
