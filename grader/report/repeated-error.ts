import { msg, t } from '../../text/messages.ts';

const repeatedError = msg('threw the error noted above');

/** Shortens a call whose error is already in the failure's message. */
export function elideRepeatedError(call: string, message: string): string {
  return call.replace(/(?<=-> )threw \w+: .+/, (outcome) =>
    message.includes(outcome) ? repeatedError : outcome,
  );
}

/** This is a separate step, because calls are chosen by their English text. */
export function translateRepeatedError(call: string): string {
  return call.replace(repeatedError, t(repeatedError));
}
