// The one place where the bytes of a user's file become text, by the rules of the WHATWG Encoding Standard.
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/**
 * Decodes UTF-8, unless a byte order mark names UTF-16, as it does in a file that PowerShell wrote. An invalid byte
 * becomes U+FFFD.
 * @param encoding for bytes without such a mark. A multi-byte legacy encoding needs `@exodus/bytes/encoding.js` loaded.
 */
export const decodeText = (bytes: Uint8Array, encoding = 'utf-8'): string => legacyHookDecode(bytes, encoding);
