/** Recognizes the warning about a message that leaves out fields, which the API allows. */

import type ts from 'typescript-service';

/** The codes of "is missing the following properties" and "property is missing". */
const MISSING_PROPERTIES = new Set([2739, 2741]);
/** These messages have fields that matter only in later steps. */
const GROWING_MESSAGE = /\b(?:RequestVote|AppendEntries|AppendEntriesReply)\b/;
/** Every step needs these fields, so leaving one out is a slip. */
const ESSENTIAL_FIELD = /\b(?:term|success)\b/;

/** Matches only codes and identifiers, which are the same in every language. */
export function isAboutOmittedFields(warning: ts.Diagnostic | ts.DiagnosticMessageChain): boolean {
  const { code, messageText } = warning;
  if (typeof messageText !== 'string') return isAboutOmittedFields(messageText);
  if ('next' in warning && warning.next !== undefined)
    return warning.next.every(isAboutOmittedFields);
  // The braces contain the fields that are present.
  const parts = messageText.split(/[{}]/);
  const text = [parts[0], parts.at(-1)].join();
  return MISSING_PROPERTIES.has(code) && GROWING_MESSAGE.test(text) && !ESSENTIAL_FIELD.test(text);
}
