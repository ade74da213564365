import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Deals the test files to the shards in alphabetical order. The parts of a long test are neighbors,
 * and so are a file's browsers. They therefore land in different shards, which Vitest's own choice by
 * hash doesn't ensure.
 */
export class RoundRobinSequencer extends BaseSequencer {
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    const getKey = ({ moduleId, project }: TestSpecification) => `${moduleId} ${project.name}`;
    return files
      .toSorted((a, b) => (getKey(a) < getKey(b) ? -1 : 1))
      .filter((_, position) => position % count === index - 1);
  }
}
