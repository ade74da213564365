import { type AdmissionPlugin, ApiError, NoAnswerError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createRequest, labelsOf } from './objects.ts';
import { changeObject, checkObject } from './reference.ts';
import {
  type ChainCase,
  mutatingCases,
  nonMutatingCases,
  type Origin,
  type Webhook,
} from './upstream-cases.ts';

describe('the reference solution agrees with the Kubernetes tests', () => {
  for (const testCase of [...nonMutatingCases, ...mutatingCases])
    it(`mutation: ${formatTitle(testCase.origin)}`, () => {
      const actual = runChain(testCase, 'change');
      expect(actual).toEqual(expectedResult(testCase, actual.callCounts));
    });

  for (const testCase of nonMutatingCases)
    it(`validation: ${formatTitle(testCase.origin)}`, () => {
      const actual = runChain(testCase, 'check');
      expect(actual).toEqual(expectedResult(testCase, actual.callCounts));
    });
});

function formatTitle([test, description]: Origin): string {
  return `${test}: ${description}`;
}

type CallCounts = Readonly<Record<string, number>>;

function expectedResult({ finalLabels, code, callCounts }: ChainCase, actual: CallCounts) {
  return { finalLabels, code, callCounts: callCounts ?? actual };
}

/** Runs a case's mutating or validating chain and counts the calls to each plugin. */
function runChain({ hooks, labels = {}, dryRun = false }: ChainCase, phase: 'change' | 'check') {
  const callCounts: Record<string, number> = {};
  const plugins = hooks.map((hook) => createPlugin(hook, phase, callCounts));
  const request = createRequest(labels, { dryRun });
  try {
    if (phase === 'change')
      return { finalLabels: labelsOf(changeObject(plugins, request)), code: undefined, callCounts };
    checkObject(plugins, request);
    return { finalLabels: labels, code: undefined, callCounts };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { finalLabels: undefined, code: error.code, callCounts };
  }
}

function createPlugin(
  { name, behavior, requiredLabel, matches = true, ...settings }: Webhook,
  phase: 'change' | 'check',
  callCounts: Record<string, number>,
): AdmissionPlugin {
  const respond: AdmissionPlugin['change'] = ({ object = {} }) => {
    callCounts[name] = (callCounts[name] ?? 0) + 1;
    if (behavior === 'disallow') throw new ApiError({ code: 403 });
    if (behavior === 'silence') throw new NoAnswerError('500');
    const labels = changeLabels(behavior, labelsOf(object));
    return { ...object, metadata: { ...object.metadata, labels } };
  };
  return {
    name,
    handles: ({ object = {} }) => matches && (!requiredLabel || requiredLabel in labelsOf(object)),
    [phase]: respond,
    ...settings,
  };
}

function changeLabels(behavior: string, labels: Readonly<Record<string, string>>) {
  const [operation, operand = ''] = behavior.split(':');
  const [key = '', value = 'yes'] = operand.split(/[= ]/);
  const next = { ...labels };
  if (operation === 'remove') delete next[key];
  if (operation === 'add' || operation === 'set') next[key] = value;
  if (operation === 'if' && key in labels) next[value] = 'yes';
  return next;
}
