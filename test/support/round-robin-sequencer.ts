import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Deals the test files to the shards in alphabetical order. The parts of a long test are neighbors,
 * so they land in different shards, which Vitest's own choice by hash doesn't ensure.
 */
export class RoundRobinSequencer extends BaseSequencer {
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    return files
      .toSorted((a, b) => (a.moduleId < b.moduleId ? -1 : 1))
      .filter((_, position) => position % count === index - 1);
  }
}
