import { expect, it } from 'vitest';
import { inputOf } from '#web/features/client/request-draft.ts';
import { sendAndSuggest } from '#web/features/client/suggested-value.ts';
import type { RequestDraft } from '#web/store/state.ts';
import { testPlayground, update } from '#web/store/testing/test-playground.ts';

/** Sends the form three times, and returns the value that it shows after each. */
function valuesAfter(changes: Partial<RequestDraft>): readonly string[] {
  const playground = testPlayground();
  const draft = (): RequestDraft => playground.store.getState().requestDraft;
  playground.actions.receive(update());
  playground.actions.editRequest(changes);
  return [1, 2, 3].map(() => {
    sendAndSuggest(playground, inputOf(draft()), undefined);
    return draft().value;
  });
}

it('suggests a different value after each put', () => {
  expect(valuesAfter({})).toEqual(['pear', 'kiwi', 'mango']);
});

it('keeps a typed value, even one that it could have suggested', () => {
  expect(valuesAfter({ value: 'kiwi', isValueTyped: true })).toEqual(['kiwi', 'kiwi', 'kiwi']);
});

it('keeps the value after other requests', () => {
  expect(valuesAfter({ method: 'get' })).toEqual(['fig', 'fig', 'fig']);
});
