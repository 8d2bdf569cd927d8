import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { packJson } from './packedJson.ts';
import { documentToJson, FORMAT_VERSION } from './savedFile.ts';

/** The URL fragment of a document, without the "#". */
export function encodeLink(document: PlaygroundDocument): string {
  return `v${FORMAT_VERSION}.${packJson(documentToJson(document))}`;
}
