// The groups of the suite, in the order of the brief. Each file holds one of them.
// @seed 364687154
import { fileSystemGroup } from './groups/file-system.ts';
import { fullDiskGroup } from './groups/full-disk.ts';
import { namesGroup } from './groups/names.ts';
import { pullPolicyGroup } from './groups/pull-policy.ts';
import { tagsAndLayersGroup } from './groups/tags-and-layers.ts';

namesGroup();
pullPolicyGroup();
tagsAndLayersGroup();
fileSystemGroup();
fullDiskGroup();
