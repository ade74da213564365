import type { StageRules } from '../engine/goal.ts';
import { nameStage } from './names.ts';
import { policyStage } from './policies.ts';

export { check, decisions, prepare } from './routes.ts';

export const laterStages: readonly StageRules[] = [nameStage, policyStage];
