/** The document in an address. Only then is the engine loaded, which spares the quick tests of a spec some seconds. */
export async function readLink(address: string) {
  const { loadLink } = await import('../../src/document/links/load.ts');
  return loadLink(address).document;
}
