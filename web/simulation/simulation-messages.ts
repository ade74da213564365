import { getMessages, type MessageCatalog, setMessages } from '../../text/messages.ts';
import { fetchJsonAsset } from '../grading/fetch-json-asset.ts';

/** Returns the name of the asset that holds one simulation's share of a catalog. */
export function simulationMessagesAsset(id: string, language: string): string {
  return `messages/${id}.${language}.json`;
}

/** Adds a simulation's messages to the page's catalog. An English page fetches nothing. */
export async function loadSimulationMessages(id: string): Promise<void> {
  const language = getMessages()?.language;
  if (!language) return;
  const loaded = await fetchJsonAsset<MessageCatalog>(simulationMessagesAsset(id, language));
  setMessages({ language, messages: { ...getMessages()!.messages, ...loaded.messages } });
}
