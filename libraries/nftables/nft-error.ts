/** A transaction is malformed, or the kernel would reject it. The message is for the learner. */
export class NftError extends Error {
  override readonly name = 'NftError';
}
