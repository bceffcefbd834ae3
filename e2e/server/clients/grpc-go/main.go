// grpc-go ADDRESS METHOD CODE COUNT: on one channel, makes so many oversized calls of a method for each of two sizes, which must
// fail with a status code, and then 100 health checks, which must succeed. A server has 320 streams per connection, and
// grpc-go leaves a stream open if the response ends before the request is sent.
package main

import (
	"context"
	"log"
	"os"
	"strconv"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	health "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

func main() {
	address, method, code := os.Args[1], os.Args[2], os.Args[3]
	count, err := strconv.Atoi(os.Args[4])
	if err != nil {
		log.Fatal(err)
	}
	channel, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithNoProxy())
	if err != nil {
		log.Fatal(err)
	}
	// A deadline would select other handlers than most calls get.
	time.AfterFunc(2*time.Minute, func() { log.Fatal("the calls did not end") })
	// Whether the smaller message is sent before the response arrives depends on the machine.
	for _, size := range []int{200_000, 2_000_000} {
		oversized := wrapperspb.Bytes(make([]byte, size))
		for call := 1; call <= count; call++ {
			err := channel.Invoke(context.Background(), method, oversized, &emptypb.Empty{})
			if status.Code(err).String() != code {
				log.Fatalf("call %d with %d bytes: got %v, not %s", call, size, err, code)
			}
		}
	}
	for call := 1; call <= 100; call++ {
		if _, err := health.NewHealthClient(channel).Check(context.Background(), &health.HealthCheckRequest{}); err != nil {
			log.Fatalf("good call %d: %v", call, err)
		}
	}
}
