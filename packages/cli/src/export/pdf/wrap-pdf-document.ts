import type { PDFDocument, PDFObject } from 'pdf-lib'
import type { PdfFile, PdfValue } from './pdf-file.ts'
import { Buffer } from 'node:buffer'
import { decodePDFRawStream, PDFArray, PDFDict, PDFObjectParser, PDFRawStream, PDFRef, PDFStream } from 'pdf-lib'
import { createDict, formatValue } from './pdf-file.ts'

function toValue(object: PDFObject | undefined): PdfValue {
  if (object instanceof PDFStream) return toValue(object.dict)
  if (object instanceof PDFArray) return object.asArray().map(toValue)
  if (object instanceof PDFDict)
    return new Map(object.entries().map(([key, item]) => [`${key}`.slice(1), toValue(item)]))
  return `${object ?? null}`
}

/** Lets pdf-lib read and write the objects of a PDF, which is slower but works for any layout. */
export function wrapPdfDocument(document: PDFDocument, objectsPerTick: number): PdfFile {
  const { context } = document
  const { Root, Info } = context.trailerInfo
  const toObject = (value: PdfValue) =>
    PDFObjectParser.forBytes(Buffer.from(formatValue(value), 'latin1'), context).parseObject()

  context.trailerInfo.Info = Info instanceof PDFRef ? Info : context.register(Info ?? context.obj({}))
  const objects = context.enumerateIndirectObjects()
  const refs = new Map(objects.map(([ref]) => [ref.tag, ref]))
  const values = new Map<PDFRef, PdfValue>()

  function resolve(value: PdfValue | undefined): PdfValue | undefined {
    const ref = typeof value === 'string' && refs.get(value)
    if (!ref) return value
    return values.getOrInsertComputed(ref, () => toValue(context.lookup(ref)))
  }

  function hasKey(object: PDFObject, key: string): boolean {
    const dict = object instanceof PDFStream ? object.dict : object
    return dict instanceof PDFDict && dict.has(context.obj(key))
  }

  return {
    trailer: createDict({ Root: toValue(Root), Info: toValue(context.trailerInfo.Info) }),
    resolve,
    findObjects: key => objects.filter(([, object]) => hasKey(object, key)).map(([ref]) => ref.tag),
    add(dict) {
      const ref = context.nextRef()
      refs.set(ref.tag, ref)
      values.set(ref, dict)
      return ref.tag
    },
    readStream(ref) {
      const stream = context.lookup(toObject(ref))
      return stream instanceof PDFRawStream ? Buffer.from(decodePDFRawStream(stream).decode()).toString('latin1') : ''
    },
    writeStream: (ref, content) => context.assign(refs.get(ref)!, context.flateStream(content)),
    save() {
      for (const [ref, value] of values)
        if (!(context.lookup(ref) instanceof PDFStream)) context.assign(ref, toObject(value))
      return document.save({ objectsPerTick })
    },
  }
}
