// Volume controller test cases from Kubernetes v1.32, rewritten as data.
// Upstream: pkg/controller/volume/persistentvolume/index_test.go and binder_test.go.
import {
  type Claim,
  type ClaimOptions,
  claim,
  type Volume,
  type VolumeOptions,
  volume,
} from './objects.ts';

/** A search for a claim's volume. `found` is the expected volume's name, or `none`. */
export interface SearchCase {
  readonly origin: string;
  readonly claim: Claim;
  readonly volumes: readonly Volume[];
  readonly found: string;
}

const twoModes = { modes: ['RWO', 'ROX'] } as const;
const threeModes = { modes: ['RWO', 'ROX', 'RWX'] } as const;
const taken = { claim: { name: 'taken', uid: 'uid-taken' } };
const labels = { 'should-exist': 'true' };

/** Upstream: createTestVolumes. */
const testVolumes = [
  volume('gce-pd-10', '10G', twoModes),
  volume('gce-pd-20', '20G', { ...twoModes, ...taken }),
  volume('nfs-5', '5G', threeModes),
  volume('gce-pd-1', '1G', { ...twoModes, ...taken }),
  volume('nfs-10', '10G', threeModes),
  volume('gce-pd-5', '5G', twoModes),
  volume('nfs-1', '1G', threeModes),
  volume('gce-pd-2', '20000G', { labels }),
  volume('gce-pd-silver1', '10000G', { labels, type: 'silver' }),
  volume('gce-pd-silver2', '100G', { type: 'silver' }),
  volume('gce-pd-gold', '50G', { type: 'gold' }),
];

const matchCase = (origin: string, size: string, options: ClaimOptions, found: string) => ({
  ...{ origin: `TestMatchVolume ${origin}`, volumes: testVolumes, found },
  claim: claim('claim01', size, { ...twoModes, ...options }),
});

/** Builds three volumes of the same size with different access modes. */
const disks = (ebs: VolumeOptions = {}, gce: VolumeOptions = {}) => [
  volume('gce', '10G', { ...twoModes, ...gce }),
  volume('ebs', '10G', ebs),
  volume('nfs', '10G', threeModes),
];

const accessModeCase = (
  modes: NonNullable<ClaimOptions['modes']>,
  volumes: readonly Volume[],
  found: string,
): SearchCase => ({
  ...{ origin: `TestFindingVolumeWithDifferentAccessModes ${modes}`, volumes, found },
  claim: claim('claim01', '1G', { modes }),
});

const boundToClaim01 = { claim: { name: 'claim01', uid: 'uid-claim01' } };
const sizedVolumes = (options: Readonly<Record<string, VolumeOptions>>) => [
  ...[volume('pv1', '1Gi', options.pv1), volume('pv5', '5Gi', options.pv5)],
  ...[volume('pv8', '8Gi', options.pv8), volume('pvBadSize', '1Mi', options.pvBadSize)],
  volume('pvBadMode', '1Gi', { modes: ['ROX'], ...options.pvBadMode }),
];

const preboundCase = (
  options: Readonly<Record<string, VolumeOptions>>,
  found: string,
): SearchCase => ({
  origin: `TestFindingPreboundVolumes ${Object.keys(options)}`,
  ...{ claim: claim('claim01', '1Gi'), volumes: sizedVolumes(options), found },
});

export const searchCases: readonly SearchCase[] = [
  matchCase('match-gce-10', '8G', {}, 'gce-pd-10'),
  matchCase('match-nfs-5', '5G', threeModes, 'nfs-5'),
  matchCase('skip-1g-bound-volume', '1G', {}, 'gce-pd-5'),
  matchCase('no-match', '999G', {}, 'none'),
  matchCase('no-match-due-to-label', '999G', { selector: { 'should-not-exist': 'true' } }, 'none'),
  matchCase('no-match-due-to-size', '20000G', { selector: labels }, 'none'),
  matchCase('match-with-label', '20000G', { selector: labels, modes: ['RWO'] }, 'gce-pd-2'),
  matchCase(
    ...(['match-with-class', '1G'] as const),
    ...([{ selector: labels, modes: ['RWO'], type: 'silver' }, 'gce-pd-silver1'] as const),
  ),
  matchCase('match-with-class-alone', '1G', { modes: ['RWO'], type: 'silver' }, 'gce-pd-silver2'),
  {
    origin: 'TestMatchingWithBoundVolumes',
    claim: claim('claim01', '1G', twoModes),
    volumes: [volume('gce001', '1G', { ...twoModes, ...taken }), volume('gce002', '1G', twoModes)],
    found: 'gce002',
  },
  accessModeCase(['RWO'], disks(), 'ebs'),
  accessModeCase(['RWO', 'ROX'], disks(), 'gce'),
  accessModeCase(['RWX', 'RWO', 'ROX'], disks(), 'nfs'),
  accessModeCase(['RWX'], disks(), 'nfs'),
  accessModeCase(['RWO'], disks(taken), 'gce'),
  accessModeCase(['RWO'], disks(taken, taken), 'nfs'),
  accessModeCase(['ROX'], disks(taken), 'gce'),
  preboundCase({}, 'pv1'),
  preboundCase({ pv1: { claim: { namespace: 'bar', name: 'foo' } } }, 'pv5'),
  preboundCase({ pv8: boundToClaim01 }, 'pv8'),
  preboundCase({ pvBadSize: boundToClaim01 }, 'pv1'),
  preboundCase({ pvBadMode: boundToClaim01 }, 'pv1'),
];

/**
 * Volumes and a claim, and their expected state after syncing. Claims start as Pending, because our
 * controller never reverts Bound.
 */
export interface SyncCase {
  readonly origin: string;
  readonly volumes: readonly Volume[];
  readonly claim?: Claim;
  /** The expected state of each object, keyed by name. */
  readonly after: Readonly<Record<string, string>>;
  /** The reason of the event that should be recorded. */
  readonly eventReason?: string;
}

const bound = { v: 'Bound for c', c: 'Bound on v' };
const unbound = { v: 'Available', c: 'Pending' };
const v = (size = '1Gi', options: VolumeOptions = {}) => volume('v', size, options);
const c = (size = '1Gi', options: ClaimOptions = {}) => claim('c', size, options);
const byName = { claim: { name: 'c' } };
const byUid = { claim: { name: 'c', uid: 'uid-c' } };
const old = { claim: { name: 'c', uid: 'uid-old' } };
const other = { claim: { name: 'other', uid: 'uid-other' } };
const block = { mode: 'Block' } as const;
const file = { mode: 'Filesystem' } as const;
const selectorLabels = { foo: 'true', bar: 'false' };
const [gold, silver, wait] = ['gold', 'silver', 'wait'].map((type) => ({ type }));

export const syncCases: readonly SyncCase[] = [
  { origin: '1-1 successful bind', volumes: [v()], claim: c(), after: bound },
  {
    ...{ origin: '1-2 noop', volumes: [v()], claim: c('10Gi'), after: unbound },
    eventReason: 'FailedBinding',
  },
  {
    ...{ origin: '1-4 smallest volume', volumes: [volume('large', '10Gi'), v()], claim: c() },
    after: { ...bound, large: 'Available' },
  },
  {
    ...{ origin: '1-5 prebound by name', volumes: [v('10Gi', byName), volume('w', '1Gi')] },
    ...{ claim: c(), after: { ...bound, w: 'Available' } },
  },
  {
    ...{ origin: '1-6 prebound by uid', volumes: [v('10Gi', byUid), volume('w', '1Gi')] },
    ...{ claim: c(), after: { ...bound, w: 'Available' } },
  },
  {
    ...{ origin: '1-7 prebound to another uid', volumes: [v('10Gi', old)], claim: c() },
    ...{ after: { v: 'Released for c', c: 'Pending' }, eventReason: 'FailedBinding' },
  },
  { origin: '1-8 crash after the volume', volumes: [v('1Gi', byUid)], claim: c(), after: bound },
  {
    ...{ origin: '1-9 crash after the status of the volume', claim: c(), after: bound },
    volumes: [v('1Gi', { ...byUid, phase: 'Bound' })],
  },
  {
    ...{ origin: '1-10 crash after the claim', claim: c('1Gi', { on: 'v' }), after: bound },
    volumes: [v('1Gi', { ...byUid, phase: 'Bound' })],
  },
  {
    ...{
      origin: '1-11 selector matches',
      volumes: [v('1Gi', { labels: selectorLabels })],
      after: bound,
    },
    claim: c('1Gi', { selector: selectorLabels }),
  },
  {
    ...{ origin: '1-12 selector does not match', volumes: [v()], after: unbound },
    ...{ claim: c('1Gi', { selector: selectorLabels }), eventReason: 'FailedBinding' },
  },
  {
    ...{ origin: '1-13 delayed binding', volumes: [v('1Gi', wait)], claim: c('1Gi', wait) },
    ...{ after: unbound, eventReason: 'WaitForFirstConsumer' },
  },
  {
    ...{ origin: '1-14 delayed, but prebound', claim: c('1Gi', wait), after: bound },
    volumes: [v('1Gi', { ...byName, ...wait })],
  },
  {
    ...{ origin: '1-15 prebound claim', volumes: [v('10Gi'), volume('w', '1Gi')] },
    ...{ claim: c('1Gi', { on: 'v' }), after: { ...bound, w: 'Available' } },
  },
  {
    ...{ origin: '1-16 prebound claim, other access modes', volumes: [v()] },
    ...{
      claim: c('1Gi', { on: 'v', modes: ['RWX'] }),
      after: { v: 'Available', c: 'Pending on v' },
    },
    eventReason: 'VolumeMismatch',
  },
  {
    ...{ origin: '1-18 node selected, prebound', claim: c('1Gi', wait), after: bound },
    volumes: [v('1Gi', { ...byUid, ...wait })],
  },
  {
    ...{ origin: '2-1 prebound to no volume', volumes: [], claim: c('10Gi', { on: 'v' }) },
    after: { c: 'Pending on v' },
  },
  { origin: '2-3 prebound claim', volumes: [v()], claim: c('1Gi', { on: 'v' }), after: bound },
  {
    ...{ origin: '2-4 both prebound, by name', volumes: [v('1Gi', byName)], after: bound },
    claim: c('1Gi', { on: 'v' }),
  },
  {
    ...{ origin: '2-5 both prebound, by uid', volumes: [v('1Gi', byUid)], after: bound },
    claim: c('1Gi', { on: 'v' }),
  },
  {
    ...{ origin: '2-6 prebound to a taken volume', volumes: [v('1Gi', other)] },
    ...{ claim: c('1Gi', { on: 'v' }), after: { v: 'Released for other', c: 'Pending on v' } },
    eventReason: 'FailedBinding',
  },
  {
    ...{ origin: '2-8 prebound, selector does not match', volumes: [v()], after: bound },
    claim: c('1Gi', { on: 'v', selector: selectorLabels }),
  },
  {
    ...{ origin: '2-9 prebound, too small', volumes: [v()], claim: c('2Gi', { on: 'v' }) },
    after: { v: 'Available', c: 'Pending on v' },
    eventReason: 'VolumeMismatch',
  },
  {
    ...{ origin: '2-10 prebound, other class', volumes: [v('1Gi', gold)] },
    ...{ claim: c('1Gi', { on: 'v' }), after: { v: 'Available', c: 'Pending on v' } },
    eventReason: 'VolumeMismatch',
  },
  {
    origin: '3-3 claim alone is bound',
    volumes: [v()],
    claim: c('1Gi', { on: 'v' }),
    after: bound,
  },
  { origin: '4-1 pending volume', volumes: [v()], after: { v: 'Available' } },
  { origin: '4-2 prebound volume', volumes: [v('1Gi', byName)], after: { v: 'Available for c' } },
  { origin: '4-3 claim is missing', volumes: [v('1Gi', byUid)], after: { v: 'Released for c' } },
  {
    ...{ origin: '4-4 claim has another uid', volumes: [v('1Gi', { ...old, phase: 'Bound' })] },
    claim: c('1Gi', { on: 'v', phase: 'Bound' }),
    after: { v: 'Released for c', c: 'Bound on v' },
  },
  {
    ...{ origin: '4-6 all is bound', volumes: [v('1Gi', byUid)], after: bound },
    claim: c('1Gi', { on: 'v', phase: 'Bound' }),
  },
  {
    origin: '10-1 successful bind',
    volumes: [v('1Gi', { phase: 'Pending' })],
    claim: c(),
    after: bound,
  },
  {
    ...{ origin: '13-1 class', volumes: [volume('w', '1Gi'), v('10Gi', gold)] },
    ...{ claim: c('1Gi', gold), after: { ...bound, w: 'Available' } },
  },
  {
    ...{ origin: '13-2 no class', volumes: [volume('w', '1Gi', gold), v('10Gi')] },
    ...{ claim: c(), after: { ...bound, w: 'Available' } },
  },
  {
    ...{ origin: '13-3 another class', volumes: [volume('w', '1Gi', silver), v('10Gi', gold)] },
    ...{ claim: c('1Gi', gold), after: { ...bound, w: 'Available' } },
  },
  { origin: '13-4 empty class', volumes: [v()], claim: c('1Gi', { type: '' }), after: bound },
  { origin: '13-5 nil class', volumes: [v('1Gi', { type: '' })], claim: c(), after: bound },
  { origin: '14-1 block', volumes: [v('10Gi', block)], claim: c('10Gi', block), after: bound },
  { origin: '14-2 filesystem', volumes: [v('10Gi', file)], claim: c('10Gi', file), after: bound },
  {
    ...{ origin: '14-3 file for block', volumes: [v('10Gi', file)], claim: c('10Gi', block) },
    ...{ after: unbound, eventReason: 'FailedBinding' },
  },
  {
    ...{ origin: '14-4 block for file', volumes: [v('10Gi', block)], claim: c('10Gi', file) },
    ...{ after: unbound, eventReason: 'FailedBinding' },
  },
  {
    ...{ origin: '14-5 class, but not the mode', volumes: [v('10Gi', { ...file, ...gold })] },
    ...{
      claim: c('10Gi', { ...block, ...gold }),
      after: unbound,
      eventReason: 'ProvisioningFailed',
    },
  },
  {
    ...{ origin: '14-5-1 mode, but not the class', volumes: [v('10Gi', { ...file, ...gold })] },
    ...{
      claim: c('10Gi', { ...file, ...silver }),
      after: unbound,
      eventReason: 'ProvisioningFailed',
    },
  },
  {
    ...{ origin: '14-5-2 prebound, other class', volumes: [v('10Gi', { ...file, ...gold })] },
    claim: c('10Gi', { ...file, ...silver, on: 'v' }),
    after: { v: 'Available', c: 'Pending on v' },
    eventReason: 'VolumeMismatch',
  },
  {
    ...{ origin: '14-7 prebound volume, block', volumes: [v('10Gi', { ...block, ...byName })] },
    ...{ claim: c('10Gi', block), after: bound },
  },
  {
    ...{ origin: '14-8 prebound claim, other mode', volumes: [v('10Gi', block)] },
    ...{ claim: c('10Gi', { ...file, on: 'v' }), after: { v: 'Available', c: 'Pending on v' } },
    eventReason: 'VolumeMismatch',
  },
  {
    ...{ origin: '14-8-1 prebound volume, other mode', claim: c('10Gi', file) },
    volumes: [v('10Gi', { ...block, ...byName })],
    ...{ after: { v: 'Available for c', c: 'Pending' }, eventReason: 'FailedBinding' },
  },
  {
    ...{ origin: '14-9 prebound claim, block', volumes: [v('10Gi', block)], after: bound },
    claim: c('10Gi', { ...block, on: 'v' }),
  },
  {
    ...{ origin: '14-11 prebound claim, file', volumes: [v('10Gi', file)], after: bound },
    claim: c('10Gi', { ...file, on: 'v' }),
  },
  {
    ...{ origin: '14-12 prebound volume, file', volumes: [v('10Gi', { ...file, ...byName })] },
    ...{ claim: c('10Gi', file), after: bound },
  },
];
