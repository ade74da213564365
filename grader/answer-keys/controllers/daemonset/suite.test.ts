// @seed 2043389496
import { beforeEach, describe } from 'vitest';
import { forgetCalls } from './ask.ts';
import { planAnyNodes } from './groups/any-nodes.ts';
import { replaceAnyPods } from './groups/any-update.ts';
import { findSurplusPods } from './groups/find-surplus.ts';
import { judgeNodes } from './groups/judge-nodes.ts';
import { pinPods } from './groups/pin-pods.ts';
import { planAllPods } from './groups/plan-pods.ts';
import { replacePods } from './groups/replace-pods.ts';
import { tellStories } from './groups/stories.ts';

beforeEach(forgetCalls);

describe('Node eligibility', judgeNodes);
describe('Surplus Pods', findSurplusPods);
describe('All nodes', () => {
  planAllPods();
  planAnyNodes();
});
describe('Pinning to a node', pinPods);
describe('Rolling updates', () => {
  replacePods();
  replaceAnyPods();
  tellStories();
});
