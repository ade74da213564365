import { originalLanguage } from '../../text/index.ts';
import { getMessages, type MessageCatalog, setMessages } from '../../text/messages.ts';
import { fetchJsonAsset } from '../grading/fetch-json-asset.ts';

/** One simulation's share of a language's catalog. */
export interface SimulationMessages extends Pick<MessageCatalog, 'messages'> {
  /** English, if only the simulation's title and introduction can be translated. */
  readonly narrationLanguage: string;
}

/** Returns the name of the asset that holds a `SimulationMessages`. */
export function simulationMessagesAsset(id: string, language: string): string {
  return `messages/${id}.${language}.json`;
}

/**
 * Adds a simulation's messages to the page's catalog, and returns the language that it plays in.
 * An English page fetches nothing.
 */
export async function loadSimulationMessages(id: string): Promise<string> {
  const language = getMessages()?.language;
  if (!language) return originalLanguage;
  const loaded = await fetchJsonAsset<SimulationMessages>(simulationMessagesAsset(id, language));
  setMessages({ language, messages: { ...getMessages()!.messages, ...loaded.messages } });
  return loaded.narrationLanguage;
}
