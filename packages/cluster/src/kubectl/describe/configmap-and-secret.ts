/** Describes ConfigMaps and Secrets. Models staging/src/k8s.io/kubectl/pkg/describe/describe.go */
import type { ConfigMap, ObjectMeta, Secret } from '../../objects.ts'
import { DescribeWriter, formatPairs, getSortedKeys, writeAnnotations } from './writer.ts'

function writeMetadata({ name, namespace, labels, annotations }: ObjectMeta): DescribeWriter {
  const writer = new DescribeWriter().writeLine(`Name:\t${name}`).writeLine(`Namespace:\t${namespace}`)
  writeAnnotations(writer.writeList('Labels', formatPairs(labels)), annotations)
  return writer
}

function writeHeading(writer: DescribeWriter, title: string): void {
  writer.writeLine('').writeLine(title).writeLine('====')
}

export function describeSecret({ metadata, type, data = {} }: Secret): DescribeWriter {
  const writer = writeMetadata(metadata).writeLine('').writeLine(`Type:\t${type}`)
  writeHeading(writer, 'Data')
  for (const key of getSortedKeys(data)) writer.writeLine(`${key}:\t${atob(data[key]!).length} bytes`)
  return writer
}

export function describeConfigMap({ metadata, data = {}, binaryData = {} }: ConfigMap): DescribeWriter {
  const writer = writeMetadata(metadata)
  writeHeading(writer, 'Data')
  for (const key of getSortedKeys(data)) writer.writeLine(`${key}:\n----\n${data[key]}\n`)
  writeHeading(writer, 'BinaryData')
  for (const key of getSortedKeys(binaryData)) writer.writeLine(`${key}: ${atob(binaryData[key]!).length} bytes`)
  return writer.writeLine('')
}
