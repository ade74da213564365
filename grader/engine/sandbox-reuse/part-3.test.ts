// @module-tag slow
import { compareAllSolutions } from '../testing/sandbox-reuse.ts';

compareAllSolutions(3);
