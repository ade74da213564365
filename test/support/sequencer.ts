import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Decides which shard each test file belongs to, and in which order the files run. */
export class Sequencer extends BaseSequencer {
  /**
   * Deals the files to the shards in alphabetical order. The parts of a long test are neighbors, and
   * so are a file's browsers. They therefore land in different shards, which Vitest's own choice by
   * hash doesn't ensure.
   */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    const getKey = ({ moduleId, project }: TestSpecification) => `${moduleId} ${project.name}`;
    return files
      .toSorted((a, b) => (getKey(a) < getKey(b) ? -1 : 1))
      .filter((_, position) => position % count === index - 1);
  }

  /**
   * Vitest sorts projects by name, so the browsers start first, which suits a full run. But with
   * `--bail`, someone is waiting for the first failure, so the quick projects go first.
   */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    if (!this.ctx.config.bail) return sorted;
    const getPosition = ({ project }: TestSpecification) => this.ctx.projects.indexOf(project);
    return sorted.toSorted((a, b) => getPosition(a) - getPosition(b));
  }
}
