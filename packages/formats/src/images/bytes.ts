export function createView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

/** Reads one character per byte. `TextDecoder('latin1')` is really Windows-1252 and would not round-trip. */
export function readLatin1(bytes: Uint8Array, start = 0, length = bytes.length): string {
  const end = Math.min(start + length, bytes.length)
  let text = ''
  for (let offset = start; offset < end; offset += 8192)
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(offset, Math.min(offset + 8192, end)))
  return text
}

export function encodeLatin1(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length)
  for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index)
  return bytes
}

export function concatBytes(parts: readonly ArrayLike<number>[]): Uint8Array {
  const result = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0))
  let offset = 0
  for (const part of parts) {
    result.set(part, offset)
    offset += part.length
  }
  return result
}

export function encodeUint32(value: number, littleEndian = false): Uint8Array {
  const bytes = new Uint8Array(4)
  createView(bytes).setUint32(0, value, littleEndian)
  return bytes
}
