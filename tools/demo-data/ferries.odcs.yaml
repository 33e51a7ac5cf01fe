# A fictional company's data contract.  fedcat publishes neither its servers nor its classified column.
apiVersion: v3.1.0
kind: DataContract
id: ferry-crossings
name: Ferry crossings and freight
version: 2.0.0
status: active
tags: [ferries, freight, transport]
description:
  purpose: Every crossing since 2019, with passengers, freight and delays.
price: {priceAmount: 200, priceCurrency: USD, priceUnit: year}
servers:
  - {server: warehouse, type: postgres, host: warehouse.ferries.example.org, port: 5432, database: fleet, schema: sales}
schema:
  - name: crossings
    description: One row for each crossing.
    properties:
      - {name: departed_at, logicalType: timestamp, description: Time of departure}
      - &pier {name: from_pier, logicalType: string, description: Name of the pier}
      - {<<: *pier, name: to_pier}
      - {name: passengers, logicalType: integer, description: Number of tickets checked on board}
      - {name: freight_tonnes, logicalType: number, description: Weight of the freight}
      - {name: delay_minutes, logicalType: integer, description: Delay on arrival}
      - {name: captain, logicalType: string, classification: confidential}
